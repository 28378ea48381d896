package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import org.clusterwright.rcp.ClusterPerspective;
import org.clusterwright.ui.browse.DesignsView;
import org.clusterwright.ui.diagram.DiagramView;
import org.eclipse.core.runtime.Platform;
import org.eclipse.jface.viewers.Viewer;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Image;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Link;
import org.eclipse.swt.widgets.Menu;
import org.eclipse.swt.widgets.MenuItem;
import org.eclipse.swt.widgets.Tree;
import org.eclipse.ui.IPageLayout;
import org.eclipse.ui.IViewPart;
import org.eclipse.ui.PlatformUI;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.osgi.framework.Bundle;
import org.osgi.framework.FrameworkUtil;

class PerspectiveTest {
	@AfterEach
	void close() {
		Workbench.closeEditors();
	}

	@Test
	void everyBundleResolves() {
		List<String> unresolved = Arrays.stream(FrameworkUtil.getBundle(PerspectiveTest.class).getBundleContext().getBundles()).filter(b -> b.getState() == Bundle.INSTALLED).map(Bundle::toString)
				.toList();
		assertEquals(List.of(), unresolved);
	}

	@Test
	void theWorkbenchBeginsInTheClusterPerspective() {
		Workbench.page().resetPerspective();
		assertNull(Workbench.page().findViewReference(IPageLayout.ID_OUTLINE), "two trees of one design");
		assertEquals(ClusterPerspective.ID, Workbench.page().getPerspective().getId());
		for (String view : List.of(DesignsView.ID, DiagramView.ID, IPageLayout.ID_PROBLEM_VIEW)) {
			assertNull(Workbench.page().findViewReference(view), view);
		}
	}

	@Test
	void problemsAreNeitherHiddenInGroupsNorCut() throws Exception {
		Workbench.open(Workbench.tutorial("groups"));
		Workbench.await(() -> count().getText().matches("<a>.*\\d notes?</a>"), () -> count().getText());
		assertNull(Workbench.page().findView(IPageLayout.ID_PROBLEM_VIEW), "it opened by itself");
		count().notifyListeners(SWT.Selection, new Event());
		Workbench.await(() -> Workbench.page().findView(IPageLayout.ID_PROBLEM_VIEW) != null, "not opened");
		IViewPart problems = Workbench.page().findView(IPageLayout.ID_PROBLEM_VIEW);
		Tree tree = (Tree) ((Viewer) problems.getSite().getSelectionProvider()).getControl();
		assertTrue(Workbench.until(() -> tree.getItemCount() > 1 && !tree.getItem(0).getText().isBlank()), "empty");
		assertTrue(Arrays.stream(tree.getItems()).allMatch(i -> i.getItemCount() == 0), "grouped");
		assertTrue(Workbench.until(() -> Arrays.stream(tree.getItems()).anyMatch(i -> i.getText().contains("\n"))), "not wrapped");
		count().notifyListeners(SWT.Selection, new Event());
		Workbench.await(() -> Workbench.page().findView(IPageLayout.ID_PROBLEM_VIEW) == null, "not closed");
	}

	private static Link count() {
		return Workbench.find(Link.class, "problems.count");
	}

	@Test
	void theErrorLogOpens() throws Exception {
		IViewPart log = Workbench.page().showView("org.eclipse.pde.runtime.LogView");
		assertTrue(log.getClass().getName().endsWith("LogView"), log.getClass().getName());
		Workbench.page().hideView(log);
	}

	@Test
	void theMenusAreThere() {
		List<String> menus = Arrays.stream(Workbench.window().getShell().getMenuBar().getItems()).map(MenuItem::getText).map(t -> t.replace("&", "")).toList();
		assertTrue(menus.containsAll(List.of("File", "Edit", "Navigate", "Design", "Window", "Help")), menus.toString());
	}

	@Test
	void openFileIsThereOnceAndTheEndIsExit() {
		Workbench.page().resetPerspective();
		Menu file = Workbench.window().getShell().getMenuBar().getItem(0).getMenu();
		file.notifyListeners(SWT.Show, new Event());
		List<String> items = Arrays.stream(file.getItems()).map(i -> i.getText().replace("&", "").split("\t")[0]).filter(t -> !t.isEmpty()).toList();
		file.notifyListeners(SWT.Hide, new Event());
		assertEquals(1, items.stream().filter(i -> i.startsWith("Open File")).count(), items.toString());
		assertTrue(items.contains("Export Bundles\u2026"), items.toString());
		assertEquals("Exit", items.get(items.size() - 1));
	}

	@Test
	void theProductHasNameAndIcons() {
		assertEquals("Clusterwright", Platform.getProduct().getName());
		assertTrue(Workbench.window().getShell().getText().endsWith("Clusterwright"), Workbench.window().getShell().getText());
		assertEquals(List.of(16, 24, 32, 48, 64, 128, 256), Arrays.stream(Workbench.window().getShell().getImages()).map(Image::getBounds).map(b -> b.width).toList());
	}

	@Test
	void ideFeaturesAreNotOnOffer() throws Exception {
		Workbench.open(Workbench.design("menus", "cluster c { node a }\n"));
		try {
			for (MenuItem top : Workbench.window().getShell().getMenuBar().getItems()) {
				top.getMenu().notifyListeners(SWT.Show, new Event());
				List<String> items = Arrays.stream(top.getMenu().getItems()).map(i -> i.getText().replace("&", "")).toList();
				top.getMenu().notifyListeners(SWT.Hide, new Event());
				assertEquals(List.of(), items.stream().filter(i -> i.matches(".*(Project|Encoding|Delimiter|multi-selection|Working Set).*")).toList());
			}
			assertNull(PlatformUI.getWorkbench().getViewRegistry().find("org.eclipse.ui.navigator.ProjectExplorer"));
		} finally {
			Workbench.closeEditors();
		}
	}
}
