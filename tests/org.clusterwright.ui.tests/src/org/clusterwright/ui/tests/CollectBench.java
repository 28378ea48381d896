package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;

import org.eclipse.jface.wizard.IWizardPage;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Event;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The stalls of the window while Export Bundles collects from a local repository. Run by releng/bench/latency. */
class CollectBench {
	@TempDir
	Path temp;

	@AfterEach
	void close() {
		ExportPages.closeAll();
	}

	@Test
	void aFirstInstallation() throws Exception {
		Path sources = ExportPages.mirror(temp.resolve("mirror"));
		Workbench.open(Workbench.design("collect", ExportPages.DESIGN));
		ExportPages.start();
		ExportPages.toPackingList();
		ExportPages.field("export.sources").setText(sources.toString());
		ExportPages.field("export.packages").setText(temp.resolve("kit").toString());
		Stalls.warmUp(2000);
		Button collect = ExportPages.button("Collect");
		IWizardPage page = ExportPages.dialog().getCurrentPage();
		try (Stalls stalls = new Stalls()) {
			Display.getCurrent().asyncExec(() -> collect.notifyListeners(SWT.Selection, new Event()));
			stalls.until(page::isPageComplete, Workbench.PATIENCE_MILLIS);
			stalls.rest(500);
			Stalls.say("collecting, from the click to the new list, longest stall (goal 50)", stalls.longestMillis(),
					"ms");
			Stalls.say("the same, longest work on the UI thread", stalls.longestWorkMillis(), "ms");
		}
		assertTrue(ExportPages.rows().contains("pacemaker: included, with dependencies"));
	}
}
