package org.clusterwright.remote.local;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.text.ShellQuote;

/** Linux, and systems like it. */
final class PosixMachine implements LocalMachine {
	static final LocalMachine INSTANCE = new PosixMachine();
	/** That of a system which is no container: PROC_PID_INIT_INO in the kernel's proc_ns.h. */
	private static final String FIRST_PID_NAMESPACE = "pid:[4026531836]";

	private final LocalFiles files = new PosixFiles();

	@Override
	public LocalFiles files() {
		return files;
	}

	@Override
	public LocalConsole console() {
		return new PosixConsole();
	}

	@Override
	public LocalSsh ssh() {
		return new PosixSsh();
	}

	@Override
	public Optional<String> name() {
		try {
			return Optional.of(Files.readString(Path.of("/proc/sys/kernel/hostname")).strip());
		} catch (IOException e) {
			return Optional.empty();
		}
	}

	/** A container shares the boot ID of its host, but its reboot ends nothing outside it. */
	@Override
	public boolean runsOn(String bootId, String pidNamespace) {
		try {
			return Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip().equals(bootId)
					&& (pidNamespace.isEmpty() || pidNamespace.equals(FIRST_PID_NAMESPACE)
							|| Files.readSymbolicLink(Path.of("/proc/self/ns/pid")).toString().equals(pidNamespace));
		} catch (IOException e) {
			// Only Linux has these files, and a node runs nothing else.
			return false;
		}
	}

	@Override
	public boolean isOwnClient(Socket accepted) throws IOException {
		return LinuxSockets.haveOneOwner(accepted);
	}

	@Override
	public Optional<Path> program(String name, Map<String, String> environment) {
		return Stream.of(environment.getOrDefault("PATH", "").split(":")).map(folder -> Path.of(folder, name))
				.filter(file -> file.isAbsolute() && Files.isRegularFile(file) && Files.isExecutable(file)).findFirst();
	}

	@Override
	public Path settings(Map<String, String> environment) {
		Path home = folder(environment, "HOME").orElse(Path.of(System.getProperty("user.home")));
		return folder(environment, "XDG_CONFIG_HOME").orElse(home.resolve(".config")).resolve("clusterwright");
	}

	private static Optional<Path> folder(Map<String, String> environment, String variable) {
		return Optional.ofNullable(environment.get(variable)).map(Path::of).filter(Path::isAbsolute);
	}

	@Override
	public Optional<String> whyNoPractice() {
		String system = System.getProperty("os.name");
		String processor = System.getProperty("os.arch");
		// The nodes' seccomp filter has the system call numbers of x86-64.
		return system.equals("Linux") && processor.equals("amd64") ? Optional.empty() : Optional.of(
				"Practice clusters need Linux on x86-64, and this is " + system + " on " + processor + ".");
	}

	@Override
	public List<String> shell(String command) {
		return List.of("/bin/sh", "-c", command);
	}

	@Override
	public String quote(String file) {
		return file.matches("[\\p{L}\\w./:@%+=,-]+") ? file : ShellQuote.single(file);
	}
}
