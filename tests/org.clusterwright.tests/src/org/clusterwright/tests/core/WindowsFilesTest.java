package org.clusterwright.tests.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.core.files.FileReplacement;
import org.clusterwright.core.files.OutputLock;
import org.clusterwright.core.output.write.SecretFile;
import org.clusterwright.core.output.write.TreeFile;
import org.clusterwright.core.output.write.TreeRequest;
import org.clusterwright.core.output.write.TreeUpdate;
import org.clusterwright.core.output.write.TreeWriter;
import org.clusterwright.formats.NativePath;
import org.clusterwright.remote.local.LocalMachine;
import org.clusterwright.tests.WindowsDisk;
import org.eclipse.core.runtime.NullProgressMonitor;
import org.eclipse.core.runtime.OperationCanceledException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Generating, saving and secrets on a disk like that of Windows. */
class WindowsFilesTest {
	private static final TreeFile SECRET = file("/etc/secret", 0600);
	private static final TreeFile HOSTS = file("/etc/hosts", 0644);

	private final WindowsDisk disk = new WindowsDisk();
	private final Path out = disk.path("out");

	@AfterEach
	void removeDisk() throws IOException {
		disk.close();
	}

	private static TreeFile file(String path, int mode) {
		return new TreeFile("one", new NativePath(path), mode, path.getBytes(StandardCharsets.UTF_8));
	}

	private static TreeUpdate write(Path directory, TreeFile... files) throws IOException {
		return TreeWriter.write(new TreeRequest(directory, "c", List.of(files), _ -> true, TreeRequest.Edited.KEEP),
				new NullProgressMonitor());
	}

	private Map<String, String> everything() throws IOException {
		return WindowsDisk.contents(disk.path(""));
	}

	@Test
	void generatesWhatLinuxDoes(@TempDir Path linux) throws IOException {
		for (Path tree : List.of(out, linux.resolve("out"))) {
			write(Files.createDirectory(tree), HOSTS, SECRET);
			assertTrue(assertInstanceOf(TreeUpdate.Changes.class, write(tree, HOSTS, SECRET)).isNone());
			Files.writeString(tree.resolve("one/etc/notes"), "mine");
			write(tree, SECRET, file("/etc/Hosts", 0755));
		}
		assertEquals(WindowsDisk.contents(linux), everything());
		assertEquals("mine", Files.readString(out.resolve("one/etc/notes")));
	}

	@Test
	void onlySecretsArePrivateAndFoldersKeepTheirAccess() throws IOException {
		write(out, HOSTS, SECRET);
		disk.grantOnly(out.resolve(SECRET.relative()), "guest");
		disk.grantOnly(out.resolve("one/etc"), "team");
		write(out, HOSTS, SECRET);
		assertEquals(List.of(), disk.otherUsers(out.resolve(SECRET.relative())));
		assertEquals(List.of(), disk.otherUsers(out.resolve(".clusterwright-tree")));
		assertEquals(List.of("Everyone"), disk.otherUsers(out.resolve(HOSTS.relative())));
		assertEquals(List.of("team"), disk.otherUsers(out.resolve("one/etc")));
	}

	@ParameterizedTest
	@CsvSource({"/etc/Hosts, differ only in case", "/ETC/other, differ only in case", "/NOTES, differ only in case",
			"/etc/ifcfg-eth0:1, must not contain", "/etc/aux.res, name of a device", "/etc./a, end in a dot"})
	void refusesNamesThatCannotBeStored(String path, String reason) throws IOException {
		write(out, HOSTS);
		Files.writeString(out.resolve("one/notes"), "mine");
		Map<String, String> before = everything();
		String said = assertInstanceOf(TreeUpdate.Refused.class, write(out, HOSTS, file(path, 0644))).reason();
		assertTrue(said.contains(reason), said);
		assertEquals(before, everything());
	}

	@Test
	void refusesToWriteToADevice() throws IOException {
		assertInstanceOf(TreeUpdate.Refused.class, write(disk.path("con"), HOSTS));
		assertThrows(IOException.class, () -> FileReplacement.put(disk.path("prn.svg"), new byte[1]));
		assertEquals(Set.of(""), everything().keySet());
	}

	@Test
	void namesAHeldFileAndChangesNothing() throws IOException {
		write(out, HOSTS);
		Map<String, String> before = everything();
		Path hosts = out.resolve(HOSTS.relative());
		disk.hold(hosts);
		String advice = " is open in another program; close it there and try again";
		assertEquals(out + " cannot be written: " + hosts + advice,
				assertThrows(IOException.class, () -> write(out, SECRET)).getMessage());
		assertEquals(hosts + " cannot be written: it" + advice,
				assertThrows(IOException.class, () -> FileReplacement.write(hosts, new byte[1])).getMessage());
		assertEquals(before, everything());
	}

	@Test
	void aTreeThatCannotBePutBackIsKeptForTheNextRun() throws IOException {
		write(out, HOSTS);
		Files.writeString(out.resolve("notes"), "mine");
		Map<String, String> before = everything();
		disk.onRename((_, to) -> {
			if (to.equals(out)) {
				throw new IOException("the share has gone");
			}
		});
		assertThrows(IOException.class, () -> write(out, SECRET));
		assertThrows(IOException.class, () -> write(out, SECRET));
		disk.onRename((_, _) -> { });
		write(out, HOSTS);
		assertEquals(before, everything());
	}

	@Test
	void savingWaitsForAScannerAndKeepsTheAccessList() throws IOException {
		Path design = Files.writeString(disk.path("a.cluster"), "old");
		disk.grantOnly(design, "team");
		disk.onRename((_, to) -> {
			disk.onRename((_, _) -> { });
			throw new AccessDeniedException(to.toString());
		});
		FileReplacement.write(design, "new".getBytes(StandardCharsets.UTF_8));
		assertEquals("new", Files.readString(design));
		assertEquals(List.of("team"), disk.otherUsers(design));
		assertEquals(Set.of("", "a.cluster"), everything().keySet());
	}

	@Test
	void aSecretsFileMustBeItsOwnersAlone() throws IOException {
		Path file = disk.path("secrets");
		SecretFile.create(file, Map.of("bmc", "example"));
		assertEquals(Optional.of("example"), SecretFile.read(file).value("bmc"));
		disk.grantOnly(file, "guest");
		String said = assertThrows(IOException.class, () -> SecretFile.read(file)).getMessage();
		assertTrue(said.contains("gives access to guest") && said.contains("icacls"), said);
		Files.setOwner(file, file.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("guest"));
		said = assertThrows(IOException.class, () -> SecretFile.read(file)).getMessage();
		assertTrue(said.contains("is owned by guest"), said);
	}

	@Test
	void aForeignLinkIsNotWrittenThrough() throws IOException {
		Path link = Files.createSymbolicLink(disk.path("link"), Files.writeString(disk.path("file"), "mine"));
		Files.setAttribute(link, "owner:owner",
				link.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("guest"),
				LinkOption.NOFOLLOW_LINKS);
		assertThrows(IOException.class, () -> FileReplacement.write(link, new byte[1]));
		assertEquals("mine", Files.readString(link));
	}

	@Test
	void aLockMakesOthersWait() throws IOException {
		disk.openAlone(disk.path("lock"));
		assertThrows(OperationCanceledException.class, () -> OutputLock.take(disk.path("lock"), () -> {
			throw new OperationCanceledException();
		}));
	}

	@Test
	void aHintQuotesAFileForTheLocalShell() {
		assertEquals("C:\\sites\\a.cluster", LocalMachine.of(out).quote("C:\\sites\\a.cluster"));
		assertEquals("\"my sites\\a.cluster\"", LocalMachine.of(out).quote("my sites\\a.cluster"));
		assertEquals("sites/a.cluster", LocalMachine.current().quote("sites/a.cluster"));
		assertEquals("'my $ites/a.cluster'", LocalMachine.current().quote("my $ites/a.cluster"));
	}
}
