package org.clusterwright.practice;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

import org.clusterwright.core.files.Sha256;
import org.clusterwright.model.text.DataLines;

/**
 * All that a practice cluster has on the host's disk: its scripts, keys and socket. The name starts with a hash of the design's path. It lies in the temporary directory,
 * which is the same in all of a user's sessions and short enough for a socket.
 */
record LabDirectory(Path path) {
	private static final List<String> HOST_SCRIPTS = List.of("common.sh", "check.sh", "image.sh", "packages.txt", "up.sh", "down.sh",
			"servers.sh");
	private static final List<String> SHARED_SCRIPTS = List.of("room/room.sh", "room/node.sh", "room/chassis.sh", "room/bmc.conf", "room/room.py", "room/node.py",
			"room/devices.py", "room/network.py", "room/journal.py", "room/system.py", "node/install.sh", "node/stand-in.sh",
			"node/replace.sh", "node/applications.sh", "node/mounts.sh", "node/prepare.sh", "room/virtual.py",
			"node/fencing.sh", "node/fence.py", "node/sbd.py");
	private static final String PRIVATE = "private";
	/** A directory that is younger may still be waiting for its first files. */
	private static final long SETUP_MILLIS = 60_000;

	/** A new one, which is abandoned as soon as this process ends without having started a room in it. */
	static LabDirectory create(Optional<Path> design) throws IOException {
		String name = (design.isPresent() ? key(design.get()) : PRIVATE) + "-" + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
		LabDirectory lab = new LabDirectory(Files.createDirectory(parent().resolve(name)));
		lab.belongTo(ProcessHandle.current().pid());
		Files.createDirectory(lab.path.resolve("host"));
		for (String script : HOST_SCRIPTS) {
			lab.write("host/" + script, resource("host/" + script));
		}
		return lab;
	}

	/** Those of a design, after removing what killed clusters and reboots have left behind. */
	static List<LabDirectory> of(Path design) throws IOException {
		String key = key(design);
		return all().stream().filter(lab -> lab.path.getFileName().toString().startsWith(key)).toList();
	}

	/** All of this user's, after removing what killed clusters and reboots have left behind. */
	static List<LabDirectory> all() throws IOException {
		List<LabDirectory> alive = new ArrayList<>();
		try (Stream<Path> paths = Files.list(parent())) {
			for (LabDirectory lab : paths.sorted().map(LabDirectory::new).toList()) {
				if (lab.isAbandoned()) {
					// Another process may be doing the same, and one that cannot be removed is in nobody's way.
					lab.tryToRemove();
				} else {
					alive.add(lab);
				}
			}
		}
		return alive;
	}

	static String resource(String name) throws IOException {
		return DataLines.text(LabDirectory.class, name);
	}

	Path socket() {
		return path.resolve("shared/socket");
	}

	/** Fills the one directory that the room gets to see. Its root is another user, hence the modes; everybody else is stopped further up. */
	void share(String plan) throws IOException {
		for (String directory : List.of("shared", "shared/room", "shared/node")) {
			Files.setPosixFilePermissions(Files.createDirectory(path.resolve(directory)), PosixFilePermissions.fromString(directory.equals("shared") ? "rwxrwxrwx" : "rwxr-xr-x"));
		}
		for (String script : SHARED_SCRIPTS) {
			Files.setPosixFilePermissions(write("shared/" + script, resource(script)), PosixFilePermissions.fromString("rw-r--r--"));
		}
		Files.setPosixFilePermissions(write("shared/plan.json", plan), PosixFilePermissions.fromString("rw-r--r--"));
	}

	/** Writes a file that only the user can read. */
	Path write(String name, String text) throws IOException {
		Path draft = Files.writeString(Files.createTempFile(path, "draft", ""), text);
		return Files.move(draft, path.resolve(name), StandardCopyOption.ATOMIC_MOVE);
	}

	/** Empty if there is no such file. */
	String read(String name) {
		try {
			return Files.readString(path.resolve(name));
		} catch (IOException e) {
			return "";
		}
	}

	/** Runs one of the host's scripts in a session of its own, out of reach of the terminal and its Ctrl+C. */
	Script start(String script, List<String> arguments) throws IOException {
		return new Script(Stream.concat(Stream.of("setsid", "bash", path.resolve("host").resolve(script).toString()), arguments.stream()).toList());
	}

	/** From now on it is in use for as long as that process lives. */
	void belongTo(long pid) throws IOException {
		write("owner", identity(pid));
	}

	/** Ends whatever runs and removes the rest. An interrupt does not keep it from finishing. */
	void remove() throws IOException {
		String complaint = tryToRemove();
		if (Files.exists(path) && !complaint.isBlank()) {
			throw new PracticeException("the practice cluster in " + path + " could not be removed: " + complaint.strip());
		}
	}

	private String tryToRemove() throws IOException {
		return (Files.exists(path.resolve("host/down.sh")) ? start("down.sh", List.of()) : new Script(List.of("rm", "-rf", "--", path.toString()))).finish();
	}

	private boolean isAbandoned() {
		String owner = read("owner");
		if (owner.isEmpty()) {
			return path.toFile().lastModified() < System.currentTimeMillis() - SETUP_MILLIS;
		}
		return !owner.equals(identity(Long.parseLong(owner.split(" ")[0]))) && !new Room(socket()).isOpen();
	}

	/** Tells a process from a later one with the same number, also across reboots. */
	private static String identity(long pid) {
		try {
			String stat = Files.readString(Path.of("/proc/" + pid + "/stat"), StandardCharsets.ISO_8859_1);
			String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
			String startTime = fields[19];
			return fields[0].equals("Z") ? "" : pid + " " + startTime + " " + Files.readString(Path.of("/proc/sys/kernel/random/boot_id"));
		} catch (IOException e) {
			return "";
		}
	}

	private static String key(Path design) throws IOException {
		Path real = Files.exists(design) ? design.toRealPath() : design.toAbsolutePath().normalize();
		return Sha256.of(real.toString().getBytes(StandardCharsets.UTF_8)).substring(0, 12);
	}

	private static Path parent() throws IOException {
		Optional<String> impossible = PracticeHost.whyImpossible();
		if (impossible.isPresent()) {
			throw new PracticeHost.Unfit(impossible.get());
		}
		Object user = Files.getAttribute(Path.of("/proc/self"), "unix:uid");
		Path parent = Path.of("/tmp", "clusterwright-practice-" + user);
		try {
			return Files.createDirectory(parent, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
		} catch (FileAlreadyExistsException e) {
			// Scripts in it are run, so nobody else may have prepared it.
			if (!user.equals(Files.getAttribute(parent, "unix:uid", LinkOption.NOFOLLOW_LINKS)) || (int) Files.getAttribute(parent, "unix:mode", LinkOption.NOFOLLOW_LINKS) != 040700) {
				throw new PracticeException(parent + " must be a directory of your own with mode 0700; remove it and try again");
			}
			return parent;
		}
	}
}
