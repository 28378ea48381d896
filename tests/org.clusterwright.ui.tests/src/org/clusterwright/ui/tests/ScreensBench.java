package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;

import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.editing.properties.FormArea;
import org.clusterwright.ui.diagram.PicturePage;
import org.clusterwright.ui.editor.DesignEditor;
import org.clusterwright.ui.editor.forms.DesignFormPage;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.TreeItem;
import org.eclipse.ui.PlatformUI;
import org.eclipse.ui.intro.IIntroManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How long the window stands still on the first screens, in forms and in a diagram's menu. Run by bench/latency. */
class ScreensBench {
	private static final int ROUNDS = 5;
	private static final int REST_MILLIS = 700;

	@AfterEach
	void close() {
		Workbench.closeEditors();
	}

	/** The median of several rounds, since the first also loads the classes. */
	private static void measure(String what, Runnable prepare, Runnable gesture) {
		double[] longest = new double[ROUNDS];
		for (int round = 0; round < ROUNDS; round++) {
			prepare.run();
			Stalls.warmUp(REST_MILLIS);
			try (Stalls stalls = new Stalls()) {
				Display.getCurrent().asyncExec(gesture);
				stalls.rest(REST_MILLIS);
				longest[round] = stalls.longestMillis();
			}
		}
		Stalls.say(what + ": longest stall (goal 50)", Stalls.percentile(longest, 50), "ms");
		assertTrue(Stalls.percentile(longest, 50) < 3000, "slower than any machine should be");
	}

	@Test
	void welcome() {
		IIntroManager intro = PlatformUI.getWorkbench().getIntroManager();
		Runnable close = () -> Optional.ofNullable(intro.getIntro()).ifPresent(intro::closeIntro);
		measure("opening Welcome", close, () -> intro.showIntro(Workbench.window(), false));
		close.run();
	}

	@Test
	void formsAndDiagrams() throws Exception {
		DesignEditor editor = FormWalk.open(Workbench.tutorialText());
		measure("turning to Overview", () -> FormWalk.show(editor, "network"),
				() -> editor.setActivePage(DesignFormPage.id(FormArea.OVERVIEW)));
		FormWalk.show(editor, "network");
		TreeItem network = Clicks.item("network.outline", "Networks", "sn");
		measure("selecting another kind of row in a form", () -> Clicks.select("network.outline", "Nodes", "an-node01"),
				() -> {
					network.getParent().setSelection(network);
					network.getParent().notifyListeners(SWT.Selection, new Event());
				});
		editor.setActivePage(PicturePage.ID);
		Box group = Pictures.box("an2-vg0 Clustered LVM");
		Point at = Pictures.pixel(group.centerX(), group.centerY());
		measure("the menu of a box in the diagram", () -> {
			Pictures.mouse(SWT.MouseDown, at, 1);
			Pictures.mouse(SWT.MouseUp, at, 1);
		}, () -> MenuItems.labels(Pictures.canvas().getMenu()));
	}
}
