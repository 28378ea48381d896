package org.clusterwright.tests.guests;

import static org.clusterwright.tests.Sample.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.clusterwright.formats.guests.GuestStateFiles;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.clusterwright.tests.Wait;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The nodes' program, on two directories that stand for nodes. The machines' scenario firmware has the real thing. */
@StartsPrograms
class GuestStateProgramTest {
	private static final String UUID = "00000000-0000-0000-0000-000000000001";
	private static final int SLOT = 2 << 20;

	@TempDir
	Path folder;
	private Path store;
	private Node first;
	private Node second;

	private final class Node {
		final Path root;
		final Path nvram;
		final Path tpm;
		final Path conf;

		Node(String name) throws IOException {
			root = folder.resolve(name);
			nvram = root.resolve("vm1_VARS.fd");
			tpm = root.resolve("var/lib/libvirt/swtpm/" + UUID + "/tpm2/tpm2-00.permall");
			conf = write(root.resolve("etc/libvirt/guest-state.d/" + UUID + ".conf"), "# vm1\n" + store + "\n");
			write(root.resolve("program"), DataLines.text(GuestStateFiles.class, "guest_state.py")
					.replaceAll("Path\\(\"(/(etc|run|var)/)", "Path(\"" + root + "$1"));
		}

		String definition() {
			return "<domain><name>vm1</name><uuid>" + UUID + "</uuid><os><nvram>" + nvram + "</nvram></os><devices>"
					+ "<tpm><backend type='emulator' version='2.0'/></tpm></devices></domain>";
		}

		Tool.Result call(String verb) {
			return Tool.run(root, Map.of("PATH", folder.resolve("bin") + ":" + System.getenv("PATH")), definition(),
					"python3", "-I", "program", verb);
		}

		void setStatus(String state, long pid) throws IOException {
			Files.move(write(root.resolve("run/libvirt/qemu/new"), "<domstatus state='" + state + "' pid='" + pid + "'>"
					+ definition() + "</domstatus>"), root.resolve("run/libvirt/qemu/vm1.xml"),
					StandardCopyOption.ATOMIC_MOVE);
		}

		/** Does what libvirt does up to the start of QEMU. */
		Node prepare() throws IOException {
			call("prepare").assertOk();
			if (!Files.exists(nvram)) {
				write(nvram, "new");
			}
			call("start").assertOk();
			return this;
		}

		Node run(String state) throws IOException {
			setStatus("running", ProcessHandle.current().pid());
			return change(state);
		}

		Node change(String state) throws IOException {
			write(nvram, state);
			write(tpm, state);
			return this;
		}

		void save() {
			call("activate").assertOk();
		}

		List<String> state() throws IOException {
			return List.of(Files.readString(nvram), Files.exists(tpm) ? Files.readString(tpm) : "none");
		}
	}

	private static Path write(Path file, String text) throws IOException {
		Files.createDirectories(file.getParent());
		return Files.writeString(file, text);
	}

	@BeforeEach
	void makeNodes() throws IOException {
		Tool.require("blkid");
		store = folder.resolve("store");
		for (String program : List.of("systemctl", "restorecon")) {
			assertTrue(write(folder.resolve("bin/" + program), "#!/bin/sh\n").toFile().setExecutable(true));
		}
		first = new Node("first");
		second = new Node("second");
	}

	@Test
	void theWatcherSavesWhatTheOtherNodeStartsWith() throws Exception {
		Process watcher = new ProcessBuilder("python3", "-I", "program", "watch").directory(first.root.toFile())
				.inheritIO().start();
		try {
			for (String state : List.of("one", "two")) {
				first.run(state);
				Wait.until("it is saved", () -> second.prepare().state().equals(List.of(state, state)));
			}
			Files.delete(first.conf);
			assertEquals(0, Wait.forExit(watcher));
		} finally {
			watcher.destroyForcibly();
		}
		assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(store)));
		assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(second.tpm)));
	}

	@Test
	void theLastChangeIsSavedAtTheStop() throws IOException {
		first.run("one").save();
		first.change("two").call("stopped").assertOk();
		assertEquals(List.of("two", "two"), second.prepare().state());
	}

	@Test
	void aNodeThatTheGuestHasLeftWritesNothing() throws IOException {
		first.run("one").save();
		second.prepare().run("two").save();
		first.change("old").call("stopped").assertOk();
		first.setStatus("paused", ProcessHandle.current().pid());
		first.save();
		// No process has this number, as after a crash of QEMU that libvirt has not seen.
		first.setStatus("running", Integer.MAX_VALUE);
		first.save();
		assertEquals(List.of("two", "two"), first.prepare().state());
	}

	@Test
	void aFileThatLibvirtHasDeletedComesBack() throws IOException {
		first.run("one").save();
		Files.delete(first.tpm);
		Files.delete(first.nvram);
		first.call("stopped").assertOk();
		assertEquals(List.of("one", "one"), first.prepare().state());
	}

	@Test
	void whatWasNeverSavedIsKeptAside() throws IOException {
		second.change("own");
		first.run("one").save();
		assertEquals(List.of("one", "one"), second.prepare().state());
		try (Stream<Path> files = Files.list(second.root.resolve("var/lib/libvirt/clusterwright-guest-state"))) {
			assertEquals("own",
					Files.readString(files.filter(file -> file.toString().endsWith(".permall")).findAny().get()));
		}
	}

	@Test
	void aTornWriteLeavesTheStateBeforeIt() throws IOException {
		first.run("one").save();
		first.change("two").save();
		overwrite(SLOT + 60, "torn".getBytes());
		assertEquals(List.of("one", "one"), second.prepare().state());
		overwrite(60, "torn".getBytes());
		assertRefused(second.call("prepare"), "is damaged");
		overwrite(0, new byte[4096]);
		assertEquals(List.of("two", "two"), first.prepare().state());
	}

	@Test
	void anEarlierVolumeLeavesNothing() throws IOException {
		first.run("one").save();
		first.change("two").save();
		overwrite(0, new byte[4096]);
		second.prepare().run("own").save();
		assertEquals(List.of("own", "own"), first.prepare().state());
	}

	@Test
	void otherDataIsNotOverwritten() throws IOException {
		Tool.require("mkfs.ext4");
		Tool.run(folder, "mkfs.ext4", "-q", store.toString(), "8M").assertOk();
		Path before = Files.copy(store, folder.resolve("before"));
		assertRefused(first.call("prepare"), "holds other data");
		assertRefused(first.run("one").call("activate"), "holds other data");
		assertEquals(-1, Files.mismatch(before, store));
	}

	@Test
	void aGuestDoesNotStartWithoutItsStateOrWithAnotherFirmware() throws IOException {
		first.run("one").save();
		assertRefused(second.change("larger").call("start"), "another firmware");
		write(second.conf, "/dev/no-such-volume\n");
		assertRefused(second.call("prepare"), "/dev/no-such-volume");
		Files.delete(second.conf);
		assertEquals("", second.call("prepare").assertOk().output());
	}

	@Test
	void aStoreThatIsGoneIsNotTakenForANewOne() throws IOException {
		first.run("one").save();
		Files.delete(store);
		assertRefused(first.call("prepare"), "is gone");
		Files.createFile(store);
		assertEquals(List.of("one", "one"), first.prepare().state());
		write(second.conf, folder.resolve("not-mounted/store") + "\n");
		assertRefused(second.call("prepare"), "cannot create");
	}

	@Test
	void aFirstStoreIsFilledBeforeTheGuestDependsOnIt() throws IOException {
		Files.delete(first.run("one").conf);
		Tool.run(first.root, "python3", "-I", "program", "fill", UUID, store.toString()).assertOk();
		assertEquals(List.of("one", "one"), second.prepare().state());
	}

	@Test
	void aLinkInThePlaceOfTheStateIsNotFollowed() throws IOException {
		Files.delete(first.run("one").tpm);
		Files.createSymbolicLink(first.tpm, write(folder.resolve("secret"), "key"));
		assertRefused(first.call("activate"), first.tpm.toString());
		assertFalse(Files.exists(store));
	}

	/** libvirt kills a running guest if the hook fails while it reconnects. */
	@Test
	void theHookNeedsPythonOnlyToStartAndStop() throws IOException {
		write(folder.resolve("hook"), DataLines.text(GuestStateFiles.class, "guest-state-hook.sh")
				.replace(GuestStateFiles.PROGRAM, "hook").replace("/usr/bin/python3", "false"));
		for (String phase : List.of("reconnect", "migrate", "started", "release")) {
			assertEquals("", Tool.run(folder, "sh", "hook", "vm1", phase, "begin", "-").assertOk().output());
		}
		assertFalse(Tool.run(folder, "sh", "hook", "vm1", "prepare", "begin", "-").exit() == 0);
	}

	private static void assertRefused(Tool.Result result, String words) {
		assertEquals(1, result.exit(), result.output());
		assertHas(result.output(), words);
	}

	private void overwrite(long offset, byte[] bytes) throws IOException {
		try (RandomAccessFile file = new RandomAccessFile(store.toFile(), "rw")) {
			file.seek(offset);
			file.write(bytes);
		}
	}
}
