package org.clusterwright.ui.tests;

import static org.clusterwright.ui.tests.ExportPages.DESIGN;
import static org.clusterwright.ui.tests.ExportPages.button;
import static org.clusterwright.ui.tests.ExportPages.field;
import static org.clusterwright.ui.tests.ExportPages.press;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import org.clusterwright.core.bundle.BundleArchive;
import org.clusterwright.ui.Waiting;
import org.clusterwright.ui.design.LastWritten;
import org.clusterwright.ui.editor.DesignEditor;
import org.clusterwright.ui.wizards.ExampleDesign;
import org.eclipse.core.resources.IFile;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Text;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From a design to the bundles of a first installation and of a change, with the real apt and a local repository. */
class OfflineJobTest {
	private static final String CHANGED = DESIGN.replace("service web",
			"service cache { packages memcached  start ip 192.0.2.51/24 { start systemd cache } }\nservice web");

	@TempDir
	Path temp;
	private IFile file;

	@AfterEach
	void close() {
		ExportPages.closeAll();
	}

	private DesignEditor begin(String text) throws Exception {
		file = Workbench.design("offline", text);
		DesignEditor editor = Workbench.open(file);
		ExportPages.start();
		field("export.directory").setText(temp.resolve("out").toString());
		return editor;
	}

	private void changeOnDisk(String text) throws IOException {
		Path path = file.getLocation().toPath();
		FileTime later = FileTime.fromMillis(Files.getLastModifiedTime(path).toMillis() + 2000);
		Files.setLastModifiedTime(Files.writeString(path, text), later);
	}

	private String inBundle(String folder, String name) throws IOException {
		return BundleArchive.text(temp.resolve("out/" + folder + "/n1.tar.gz"), name).orElse("");
	}

	private void collect(String folder) {
		field("export.packages").setText(temp.resolve(folder).toString());
		press("Collect");
		assertFalse(button("Finish").isEnabled());
		assertFalse(button("< Back").isEnabled());
	}

	@Test
	void thePackingListFoldsItsRareFieldsAway() throws Exception {
		begin(DESIGN);
		ExportPages.toPackingList();
		assertFalse(field("export.sources").isVisible());
		button("More options").setSelection(true);
		press("More options");
		assertTrue(field("export.sources").isVisible());
	}

	@Test
	void nodesThatDownloadLackNoPackagesAndThatIsRemembered() throws Exception {
		begin(DESIGN);
		press("Yes, they can");
		ExportPages.toPackingList();
		assertTrue(ExportPages.rows().contains("pacemaker: the nodes download it"), ExportPages.rows().toString());
		assertFalse(button("Collect").isVisible());
		String said = ExportPages.finish();
		assertTrue(said.contains("Secrets: bmc") && !said.contains("Packages"), said);
		ExportPages.start();
		assertTrue(button("Yes, they can").getSelection());
	}

	@Test
	void nodesThatCannotDownloadGetNoBundlesWithoutPackagesUnlessTheUserSaysSo() throws Exception {
		begin(DESIGN);
		ExportPages.toPackingList();
		ExportPages.awaitMessage("packages, and you said that the nodes cannot download");
		assertFalse(button("Finish").isEnabled());
		ExportPages.toFinish();
		assertTrue(button("Finish").isEnabled());
		press("< Back");
		ExportPages.toPackingList();
		assertFalse(button("Finish").isEnabled(), "the list may be another now");
	}

	@Test
	void aGuestWithoutAnInstallationIsNamedFirstAndLast() throws Exception {
		begin(new ExampleDesign("guests").text().replaceAll("install \\S+", ""));
		Label note = Workbench.find(Label.class, "export.guests");
		assertTrue(note.isVisible() && note.getText().contains("vm1 and vm2"), note.getText());
		String said = ExportPages.finish();
		assertTrue(said.contains("An operating system for vm1 and vm2"), said);
	}

	@Test
	void unsavedChangesAndFilesToSupplyAreSaidBeforehand() throws Exception {
		DesignEditor editor = Workbench.open(Workbench.design("offline", DESIGN));
		editor.document().set(DESIGN.replace("start ip 192.0.2.50/24", "start systemd till"));
		ExportPages.start();
		assertTrue(ExportPages.dialog().getCurrentPage().getDescription().contains("unsaved changes"));
		press("Yes, they can");
		ExportPages.toPackingList();
		assertTrue(ExportPages.advice().matches("(?s).*Your files: \\S*till.service.*"), ExportPages.advice());
		assertTrue(field("export.packages").isVisible());
	}

	@Test
	void theWizardSaysWhatItWaitsFor() throws Exception {
		begin(DESIGN);
		Shell wizard = ExportPages.dialog().getShell();
		wizard.forceActive();
		Workbench.await(() -> wizard.getDisplay().getActiveShell() == wizard, "the wizard is not active");
		CompletableFuture<Boolean> isSaid = new CompletableFuture<>();
		wizard.getDisplay().timerExec(500, () -> isSaid.complete(Workbench.all(Label.class, wizard).stream()
				.anyMatch(label -> label.isVisible() && label.getText().contains("Slow work"))));
		assertTrue(Waiting.until("Slow work", isSaid).orElseThrow());
	}

	@Test
	void aFirstInstallationIsCollectedAndAChangeKeepsItsBundlesAndChoices() throws Exception {
		Path sources = ExportPages.mirror(temp.resolve("mirror"));
		Path secrets = Files.writeString(temp.resolve("secrets"), "bmc=hunter2\n");
		Files.setPosixFilePermissions(secrets, PosixFilePermissions.fromString("rw-------"));
		begin(DESIGN);
		assertTrue(button(ExportPages.FIRST).getSelection());
		assertFalse(button("Finish").isEnabled(), "the packing list cannot be skipped");
		ExportPages.next();
		press("Seal the values with a passphrase");
		field("export.secrets.file").setText(secrets.toString());
		typePassphrase();
		assertFalse(button("Finish").isEnabled(), "the packing list cannot be skipped");
		ExportPages.toPackingList();
		assertTrue(ExportPages.rows().contains("pacemaker: not included"), ExportPages.rows().toString());
		field("export.sources").setText(sources.toString());
		collect("kit");
		ExportPages.awaitMessage("The bundles have everything");
		assertTrue(ExportPages.rows().contains("pacemaker: included, with dependencies"));
		String said = ExportPages.finish();
		assertTrue(said.matches("(?s).*have everything.*passphrase.*n1.tar.gz.*runbook.html.*sh next.sh"), said);
		byte[] first = Files.readAllBytes(temp.resolve("out/version-1/n1.tar.gz"));

		changeOnDisk(CHANGED);
		ExportPages.start();
		assertFalse(button("Next >").isEnabled(), "nobody has said that version 1 was installed");
		press(ExportPages.CHANGE);
		assertEquals(temp.resolve("out/version-1").toString(), field("export.since").getText());
		assertEquals(temp.resolve("out").toString(), field("export.directory").getText());
		Clicks.dialogs(Clicks.button("Raise to Version 2 and Save"));
		ExportPages.next();
		assertTrue(button("Seal the values with a passphrase").getSelection());
		assertFalse(button("Next >").isEnabled(), "the passphrase is not remembered");
		typePassphrase();
		ExportPages.toPackingList();
		assertTrue(ExportPages.rows().contains("memcached: not included"), ExportPages.rows().toString());
		assertFalse(ExportPages.rows().toString().contains("pacemaker"));
		assertEquals("", field("export.packages").getText(), "collecting there would delete the first packages");
		assertEquals(sources.toString(), field("export.sources").getText());
		collect("kit2");
		ExportPages.awaitMessage("The rest of the list must come from you");
		assertTrue(ExportPages.finish().contains("change.html"));

		assertArrayEquals(first, Files.readAllBytes(temp.resolve("out/version-1/n1.tar.gz")));
		assertTrue(inBundle("version-2", "change.md").contains("memcached"));
		String sums = inBundle("version-2", "SHA256SUMS");
		assertTrue(Stream.of("packages/libevent", "secrets.gpg", "back/install.sh").allMatch(sums::contains), sums);
		assertEquals(Optional.of(temp.resolve("kit")), LastWritten.exportChoices(file).collected());
		String settings = Files.readString(
				file.getProject().getLocation().toPath().resolve(".settings/org.clusterwright.ui.prefs"));
		assertFalse(settings.contains("sesame") || settings.contains("hunter2"), settings);
	}

	private static void typePassphrase() {
		field("export.passphrase").setText("open sesame");
		field("export.passphraseAgain").setText("open sesame");
	}

	@Test
	void theLastPageSaysWhatIsLackingAndTheSameVersionGetsAnotherFolder() throws Exception {
		begin(DESIGN);
		String said = ExportPages.finish();
		assertTrue(said.matches("(?s)The bundles still lack:.*Packages: .*Secrets: bmc.*"), said);
		ExportPages.start();
		assertFalse(button("Next >").isEnabled(), "the cluster may run by now");
		press(ExportPages.FIRST);
		ExportPages.finish();
		assertTrue(Files.exists(temp.resolve("out/version-1/n1.tar.gz")));
		assertTrue(Files.exists(temp.resolve("out/version-1-2/n1.tar.gz")));
	}

	@Test
	void aChangeCanStartFromADesignAndOneThatCannotBeMadeIsRefused() throws Exception {
		begin(CHANGED.replace("version 1", "version 2"));
		press(ExportPages.CHANGE);
		assertFalse(button("Next >").isEnabled());
		for (Path wrong : List.of(Files.writeString(temp.resolve("notes.txt"), "no bundle"),
				Files.writeString(temp.resolve("other.cluster"), DESIGN.replace("cluster c ", "cluster other ")))) {
			field("export.since").setText(wrong.toString());
			Clicks.dialogs(Clicks.button("OK"));
			ExportPages.next();
			assertEquals("target", ExportPages.dialog().getCurrentPage().getName());
		}
		field("export.since").setText(Files.writeString(temp.resolve("old.cluster"), DESIGN).toString());
		assertTrue(ExportPages.finish().contains("Packages: memcached."));
		assertTrue(inBundle("version-2", "change.md").contains("memcached"));
	}

	@Test
	void aChangeOnDiskWhileTheWizardIsOpenMakesItBeginAgain() throws Exception {
		DesignEditor editor = begin(DESIGN);
		ExportPages.toFinish();
		changeOnDisk(CHANGED);
		Shell before = ExportPages.dialog().getShell();
		Clicks.dialogs(Clicks.button("OK"));
		press("Finish");
		Workbench.await(() -> before.isDisposed() && Workbench.look(Text.class, "export.directory").isPresent(),
				"it does not begin again");
		assertFalse(Files.exists(temp.resolve("out")));
		assertEquals(CHANGED, editor.document().get());
		ExportPages.finish();
		assertEquals(CHANGED, inBundle("version-1", file.getName()));
	}

	@Test
	void collectingIsCanceledAFailureIsShownAndTheScriptCanBeSaved() throws Exception {
		// The repository takes the connection, and never answers.
		try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
			Path sources = Files.writeString(temp.resolve("sources"),
					"deb http://127.0.0.1:" + silent.getLocalPort() + "/ ./\n");
			begin(DESIGN);
			ExportPages.toPackingList();
			field("export.sources").setText(sources.toString());
			collect("kit");
			Workbench.await(() -> ExportPages.advice().contains("Reading the repositories")
					&& isAptRunning(), "no progress is shown");
			press("Cancel Collecting");
			ExportPages.awaitMessage("canceled");
			assertFalse(isAptRunning());
			Files.writeString(sources, "deb file:" + temp.resolve("nothing") + " ./\n");
		}
		collect("kit");
		Workbench.await(() -> ExportPages.dialog().getCurrentPage().getErrorMessage() != null, "no failure is shown");
		assertTrue(ExportPages.advice().contains("apt cannot read or verify a repository"));

		field("export.also").setText("tcpdump");
		DialogWait.when("the file's name", () -> Workbench.look(Text.class, "saveAs.file"), name -> {
			name.setText(temp.resolve("collect.sh").toString());
			name.getShell().getDefaultButton().notifyListeners(SWT.Selection, new Event());
		});
		press("Save Script...");
		assertTrue(Files.readString(temp.resolve("collect.sh")).matches("(?s)#!/bin/sh.*pacemaker.* tcpdump.*"));
	}

	private static boolean isAptRunning() {
		return ProcessHandle.current().descendants()
				.anyMatch(process -> process.info().command().orElse("").contains("/apt/methods/"));
	}
}
