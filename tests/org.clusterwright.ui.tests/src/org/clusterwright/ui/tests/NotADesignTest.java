package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.ui.editor.DesignEditor;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.runtime.CoreException;
import org.eclipse.swt.widgets.Label;
import org.eclipse.ui.ide.IDE;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Large files that are not designs are opened as designs. {@link LatencyBench} measures how long it takes. */
class NotADesignTest {
	@AfterEach
	void close() throws CoreException {
		Workbench.forgetDesign();
	}

	@Test
	void aLargeBinaryFileIsRefused() throws Exception {
		assertRefused(binary(), "The file is 3.0 MiB");
	}

	@Test
	void oneLongLineIsRefused() throws Exception {
		assertRefused(oneLine(), "Line 1 is 1900000 characters long");
	}

	@Test
	void aLongTextOpensWithErrors() throws Exception {
		DesignEditor editor = Workbench.open(file(prose()));
		Idle.awaitJobs();
		ClusterSnapshot state = editor.session().orElseThrow().current().orElseThrow();
		assertTrue(state.findings().stream().anyMatch(f -> f.isError()), "no error is reported");
		assertFalse(editor.isDirty(), "opening changed the text");
	}

	private static void assertRefused(byte[] content, String reason) throws CoreException {
		IDE.openEditor(Workbench.page(), file(content), true);
		Idle.awaitJobs();
		String said = Workbench.find(Label.class, "unopened.reason").getText();
		assertTrue(said.startsWith(reason), said);
	}

	static IFile file(byte[] content) throws CoreException {
		IFile file = Workbench.design("notext", "");
		file.setContents(content, true, false, null);
		return file;
	}

	static byte[] binary() {
		byte[] binary = new byte[3 << 20];
		new Random(1).nextBytes(binary);
		return binary;
	}

	static byte[] oneLine() {
		return "a".repeat(1_900_000).getBytes(StandardCharsets.UTF_8);
	}

	static byte[] prose() {
		return "lorem ipsum \"dolor sit\" { } // amet\n".repeat(52_000).getBytes(StandardCharsets.UTF_8);
	}
}
