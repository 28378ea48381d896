package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.core.editing.session.UnsavedWork;
import org.clusterwright.ui.design.DesignFiles;
import org.clusterwright.ui.design.LastWritten;
import org.clusterwright.ui.editor.DesignEditor;
import org.clusterwright.ui.editor.UnsavedWorkKeeper;
import org.clusterwright.ui.editor.source.DesignDocuments;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.resources.IResource;
import org.eclipse.core.resources.ProjectScope;
import org.eclipse.core.runtime.CoreException;
import org.eclipse.core.runtime.NullProgressMonitor;
import org.eclipse.core.runtime.preferences.IEclipsePreferences;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Text;
import org.eclipse.ui.IEditorPart;
import org.eclipse.ui.commands.ICommandService;
import org.eclipse.ui.handlers.IHandlerService;
import org.eclipse.ui.ide.IDE;
import org.eclipse.ui.ide.ResourceUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What becomes of files: saving, and opening what is no design. */
class SavingTest {
	private static final String TEXT = "cluster c version 1 {\n    node a\n}\n";

	@TempDir
	Path directory;

	@AfterEach
	void close() {
		Workbench.closeEditors();
	}

	private static void save(DesignEditor editor) {
		editor.doSave(new NullProgressMonitor());
	}

	@Test
	void unsavedWorkOfADeletedDesignIsOfferedAgain() throws Exception {
		Path gone = directory.resolve("deleted/with/its/folder.cluster");
		UnsavedWork work = new UnsavedWork(gone.toUri(), TEXT, TEXT + "// typed", Map.of(), Map.of());
		Clicks.dialogs(Clicks.button("Not Now"));
		assertFalse(UnsavedWorkKeeper.hasPlace(work));
		assertFalse(Files.exists(gone));
		Clicks.dialogs(Clicks.button("Restore File"));
		assertTrue(UnsavedWorkKeeper.hasPlace(work));
		assertEquals(TEXT, Files.readString(gone), "the typed text is for the editor to bring back, unsaved");
	}

	@Test
	void savingPutsANewFileInThePlaceOfTheOld() throws Exception {
		IFile file = Workbench.design("saving", TEXT);
		Path path = file.getLocation().toPath();
		Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-r-----"));
		Object before = Files.getAttribute(path, "unix:ino");
		DesignEditor editor = Workbench.open(file);
		assertTrue(editor.source().getDocumentProvider() instanceof DesignDocuments);
		editor.source().document().replace(TEXT.indexOf("node a"), 6, "node \u00e4b");
		assertTrue(editor.isDirty());
		save(editor);
		assertFalse(editor.isDirty());
		assertEquals(TEXT.replace("node a", "node \u00e4b"), Files.readString(path));
		assertFalse(before.equals(Files.getAttribute(path, "unix:ino")), "the old file was written over");
		assertEquals("rw-r-----", PosixFilePermissions.toString(Files.getPosixFilePermissions(path)));
		assertTrue(file.isSynchronized(IResource.DEPTH_ZERO), "the workspace does not know");
		assertEquals(1, file.getHistory(null).length, "the old text is not in the local history");
		step("undo");
		assertEquals(TEXT, editor.source().document().get());
		assertTrue(editor.isDirty());
		save(editor);
		assertEquals(TEXT, Files.readString(path));
	}

	/** Save, see that it was wrong, undo, type the right thing: each text is another one, however many edits came before. */
	@Test
	void whatIsTypedAfterSavingAndUndoingIsUnsaved() throws Exception {
		IFile file = Workbench.design("saving", TEXT);
		DesignEditor editor = Workbench.open(file);
		for (int edits = 1; edits <= 5; edits++) {
			editor.source().document().replace(0, 0, "/");
			save(editor);
			step("undo");
			for (int i = 1; i <= edits; i++) {
				editor.source().document().replace(0, 0, "/");
				assertTrue(editor.isDirty(), "edit " + i + " of " + edits + " counts as saved");
			}
			save(editor);
			assertFalse(editor.isDirty());
			assertEquals(editor.source().document().get(), onDisk(editor));
		}
	}

	@Test
	void whatAnotherProgramWroteIsNotOverwrittenUnasked() throws Exception {
		IFile file = Workbench.design("saving", TEXT);
		DesignEditor editor = Workbench.open(file);
		var provider = editor.source().getDocumentProvider();
		editor.source().document().replace(TEXT.indexOf("node a"), 6, "node b");
		Files.writeString(file.getLocation().toPath(), TEXT + "// theirs\n");
		// The workspace knows of it, as after F5.
		file.refreshLocal(IResource.DEPTH_ZERO, new NullProgressMonitor());
		assertThrows(CoreException.class, () -> provider.saveDocument(new NullProgressMonitor(), editor.source().getEditorInput(), editor.source().document(), false));
		assertEquals(TEXT + "// theirs\n", Files.readString(file.getLocation().toPath()));
		provider.saveDocument(new NullProgressMonitor(), editor.source().getEditorInput(), editor.source().document(), true);
		assertEquals(TEXT.replace("node a", "node b"), Files.readString(file.getLocation().toPath()));
		assertFalse(editor.isDirty());
	}

	/** Undo or redo, which is there a moment after the text has changed. */
	private static void step(String which) throws Exception {
		String command = "org.eclipse.ui.edit." + which;
		assertTrue(Workbench.until(() -> Workbench.window().getService(ICommandService.class).getCommand(command).isEnabled()), "saving forgets what can be undone");
		Clicks.run(command);
	}

	/** Types into the editor and writes the file from outside. */
	private static DesignEditor changedTwice(String mine, String theirs) throws Exception {
		IFile file = Workbench.design("twice", TEXT);
		DesignEditor editor = Workbench.open(file);
		editor.source().document().replace(0, editor.source().document().getLength(), mine);
		Files.writeString(file.getLocation().toPath(), theirs);
		return editor;
	}

	private static String onDisk(DesignEditor editor) throws Exception {
		return Files.readString(ResourceUtil.getFile(editor.getEditorInput()).getLocation().toPath());
	}

	@Test
	void changesFromOutsideAreMergedAndUndoTakesThatBack() throws Exception {
		String theirs = TEXT.replace("}\n", "}\n// theirs\n");
		DesignEditor editor = changedTwice("// mine\n" + TEXT, theirs);
		NativeEditingTest.whenShown("outside.merge", b -> {
			Workbench.picture("outside-merge");
			assertSame(b, b.getShell().getDefaultButton(), "the default is not the harmless one");
			NativeEditingTest.press((Button) b);
		});
		save(editor);
		assertEquals("// mine\n" + theirs, editor.source().document().get());
		assertEquals(theirs, onDisk(editor), "saved what nobody has seen");
		assertTrue(editor.isDirty());
		step("undo");
		assertEquals("// mine\n" + TEXT, editor.source().document().get());
		step("redo");
		save(editor);
		assertEquals("// mine\n" + theirs, onDisk(editor));
		assertFalse(editor.isDirty());
	}

	@Test
	void conflictingChangesAreComparedBesideEachOther() throws Exception {
		String mine = TEXT.replace("node a", "node mine");
		DesignEditor editor = changedTwice(mine, TEXT.replace("node a", "node theirs"));
		List<String> done = Clicks.dialogs(Clicks.button("Compare\u2026"), shells -> {
			Workbench.picture("outside-compare");
			return shells.stream().flatMap(s -> Workbench.all(StyledText.class, s).stream()).anyMatch(t -> t.getText().contains("node theirs"));
		}, Clicks.button("Use This Version"));
		save(editor);
		assertEquals(3, done.size(), done::toString);
		assertEquals(mine, editor.source().document().get());
		assertTrue(editor.isDirty());
		save(editor);
		assertEquals(mine, onDisk(editor));
	}

	@Test
	void overwritingKeepsTheOtherVersionInTheLocalHistory() throws Exception {
		DesignEditor editor = changedTwice(TEXT.replace("node a", "node mine"), TEXT.replace("node a", "node theirs"));
		NativeEditingTest.whenShown("outside.overwrite", b -> NativeEditingTest.press((Button) b));
		save(editor);
		assertEquals(TEXT.replace("node a", "node mine"), onDisk(editor));
		IFile file = ResourceUtil.getFile(editor.getEditorInput());
		try (var in = file.getHistory(null)[0].getContents()) {
			assertEquals(TEXT.replace("node a", "node theirs"), new String(in.readAllBytes(), StandardCharsets.UTF_8));
		}
	}

	@Test
	void aLinkedDesignAndASymbolicLinkStayWhatTheyAre() throws Exception {
		Path real = Files.writeString(directory.resolve("real.cluster"), "\uFEFF" + TEXT);
		Path link = Files.createSymbolicLink(directory.resolve("link.cluster"), real);
		DesignEditor editor = Workbench.open(DesignFiles.inWorkspace(link, new NullProgressMonitor()));
		editor.source().document().replace(TEXT.indexOf("node a"), 6, "node b");
		save(editor);
		assertFalse(editor.isDirty());
		assertEquals("\uFEFF" + TEXT.replace("node a", "node b"), Files.readString(real), "the mark at the beginning stays");
		assertTrue(Files.isSymbolicLink(link));
		assertTrue(editor.getEditorInput().getAdapter(IFile.class).isLinked());
	}

	@Test
	void savingAsAnotherFileKeepsThePageAndGivesItAFolderOfItsOwn() throws Exception {
		IFile file = Workbench.design("save-as", TEXT);
		Path out = directory.resolve("out");
		IEclipsePreferences settings = new ProjectScope(file.getProject()).getNode("org.clusterwright.ui");
		settings.put("generated.design.cluster", out.toString());
		DesignEditor editor = Workbench.open(file);
		editor.setActivePage(ProductScript.FENCING);
		whenSavedAs("copy.cluster");
		editor.doSaveAs();
		IFile copy = file.getProject().getFile("copy.cluster");
		assertTrue(copy.exists() && copy.equals(ResourceUtil.getFile(editor.getEditorInput())), "not saved");
		assertEquals(Optional.empty(), LastWritten.directory(copy), "it would replace the files of the first");
		assertEquals(Optional.of(out), LastWritten.directory(file));
		assertEquals(ProductScript.FENCING, editor.getActivePageInstance().getId());
		Workbench.closeEditors();
		assertEquals(ProductScript.FENCING, Workbench.open(copy).getActivePageInstance().getId());
	}

	/** Fills the platform's dialog. */
	private static void whenSavedAs(String name) {
		DialogWait.when("the Save As dialog", () -> Arrays.stream(Display.getCurrent().getShells())
				.filter(s -> s.isVisible() && s.getText().equals("Save As")).findFirst(), s -> {
			Workbench.all(Text.class, s).stream().filter(t -> t.getText().endsWith("/design.cluster")).forEach(t -> t.setText(name));
			DialogWait.when("the button that saves", () -> Workbench.all(Button.class, s).stream()
					.filter(b -> b.isEnabled() && b.getText().replace("&", "").matches("OK|Save")).findFirst(),
					NativeEditingTest::press);
		});
	}

	@Test
	void aVeryLongTextIsOpenedAndSaved() throws Exception {
		String line = "    // a line of a text that is too long to be coloured\n";
		IFile file = Workbench.design("long", TEXT.replace("}", line.repeat(1_200_000 / line.length()) + "}"));
		DesignEditor editor = Workbench.open(file);
		editor.source().document().replace(TEXT.indexOf("node a"), 6, "node b");
		save(editor);
		assertTrue(Files.readString(file.getLocation().toPath()).startsWith("cluster c version 1 {\n    node b\n"));
	}

	@Test
	void aFileChangedOutsideIsShownAnew() throws Exception {
		IFile file = Workbench.design("outside", TEXT);
		DesignEditor editor = Workbench.open(file);
		Files.writeString(file.getLocation().toPath(), TEXT.replace("node a", "node outside"));
		file.refreshLocal(IResource.DEPTH_ZERO, null);
		assertTrue(Workbench.until(() -> editor.source().document().get().contains("node outside")), "the old text stays");
		assertFalse(editor.isDirty());
	}

	@Test
	void whatIsNoTextIsNotOpenedUntilItIsOne() throws Exception {
		IFile file = Workbench.design("binary", "");
		file.setContents(new byte[] { 'c', 0, 1, (byte) 0xFF }, true, false, null);
		IEditorPart part = IDE.openEditor(Workbench.page(), file, true);
		assertTrue(part instanceof DesignEditor);
		assertTrue(Workbench.look(Composite.class, "unopened.page").isPresent(), "no message");
		assertFalse(Workbench.find(Label.class, "unopened.reason").getText().isBlank());
		Workbench.settle();
		Workbench.picture("unopened");
		Workbench.window().getService(IHandlerService.class).executeCommand("org.clusterwright.ui.formatDesign", null);
		file.setContents(TEXT.getBytes(StandardCharsets.UTF_8), true, false, null);
		Workbench.find(Button.class, "unopened.again").notifyListeners(SWT.Selection, new Event());
		assertTrue(Workbench.until(() -> Workbench.page().getActiveEditor() instanceof DesignEditor e && e.source() != null && e.source().document().get().equals(TEXT)), "not opened");
	}
}
