package org.clusterwright.ui.tests;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.DesignFiles;
import org.clusterwright.ui.design.OpenDesign;
import org.clusterwright.ui.editor.DesignEditor;
import org.clusterwright.ui.preview.GeneratedPane;
import org.clusterwright.ui.wizards.ExampleDesign;
import org.clusterwright.ui.wizards.ExamplesWizard;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.resources.IProject;
import org.eclipse.core.resources.IResource;
import org.eclipse.core.resources.ResourcesPlugin;
import org.eclipse.core.runtime.CoreException;
import org.eclipse.core.runtime.NullProgressMonitor;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Image;
import org.eclipse.swt.graphics.ImageData;
import org.eclipse.swt.graphics.ImageLoader;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Display;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.IWorkbenchWindow;
import org.eclipse.ui.PlatformUI;
import org.eclipse.ui.ide.IDE;

/** The running workbench for tests: opens designs, finds widgets by their id, and turns the event loop until something is so. */
final class Workbench {
	/** Only ends a test that hangs. It is no limit for how long the product may take: the benchmarks have those. */
	static final int PATIENCE_MILLIS = 60_000;
	/** The top of the repository. Maven, releng/ui-loop and Eclipse all run the tests in their module's folder. */
	static final String ROOT = Path.of("../..").toAbsolutePath().normalize().toString();
	private static final int STEP_MILLIS = 20;
	/** More than any one test uses. Older ones are deleted, or every test would pay for redrawing the problems of all tests before it. */
	private static final int KEPT_PROJECTS = 5;
	private static final Deque<IProject> PROJECTS = new ArrayDeque<>();

	static {
		// A first start shows the welcome page over everything else.
		PlatformUI.getWorkbench().getIntroManager().closeIntro(PlatformUI.getWorkbench().getIntroManager().getIntro());
	}

	private Workbench() {
	}

	static IWorkbenchWindow window() {
		return PlatformUI.getWorkbench().getActiveWorkbenchWindow() == null ? PlatformUI.getWorkbench().getWorkbenchWindows()[0] : PlatformUI.getWorkbench().getActiveWorkbenchWindow();
	}

	static IWorkbenchPage page() {
		return window().getActivePage();
	}

	/** Turns the event loop until the condition holds, and throws if it does not in good time. */
	static void await(BooleanSupplier condition, String otherwise) {
		await(condition, () -> otherwise);
	}

	static void await(BooleanSupplier condition, Supplier<String> otherwise) {
		if (!holdsWithin(PATIENCE_MILLIS, condition)) {
			throw new AssertionError(otherwise.get());
		}
	}

	/** As {@link #await}, for use in an assertion. If it returns false, the test fails whatever the caller does. */
	static boolean until(BooleanSupplier condition) {
		return until(PATIENCE_MILLIS, condition);
	}

	static boolean until(long millis, BooleanSupplier condition) {
		boolean holds = holdsWithin(millis, condition);
		if (!holds) {
			LoggedErrors.report(new AssertionError("a wait timed out after " + millis + " ms"));
		}
		return holds;
	}

	/** A wait that may time out. Only for a caller that then tries again, and fails after its last attempt. */
	static boolean holdsWithin(long millis, BooleanSupplier condition) {
		Display display = Display.getCurrent();
		long end = System.nanoTime() + millis * 1_000_000L;
		while (!condition.getAsBoolean()) {
			if (System.nanoTime() > end) {
				return false;
			}
			if (!display.readAndDispatch()) {
				display.timerExec(STEP_MILLIS, () -> {
				});
				display.sleep();
			}
		}
		return true;
	}

	/** Runs a task on another thread while the event loop turns as it does in the product, without polling. */
	static void inBackground(Callable<?> work) throws Exception {
		Display display = Display.getCurrent();
		FutureTask<?> task = new FutureTask<>(work);
		Thread.ofPlatform().daemon().start(() -> {
			task.run();
			display.wake();
		});
		while (!task.isDone()) {
			if (!display.readAndDispatch()) {
				display.sleep();
			}
		}
		task.get();
	}

	/** Handles the events that are there now. */
	static void settle() {
		while (Display.getCurrent().readAndDispatch()) {
			continue;
		}
	}

	static IFile tutorial(String project) throws CoreException {
		IProject made = fresh(project);
		IFile file = made.getFile("an-clusterA.cluster");
		ExamplesWizard.write(ExampleDesign.TUTORIAL, file, new NullProgressMonitor());
		return file;
	}

	static String tutorialText() {
		return ExampleDesign.TUTORIAL.text();
	}

	static IFile design(String project, String text) throws CoreException {
		IFile file = fresh(project).getFile("design.cluster");
		file.create(text.getBytes(StandardCharsets.UTF_8), IResource.NONE, new NullProgressMonitor());
		return file;
	}

	private static IProject fresh(String name) throws CoreException {
		IProject project = ResourcesPlugin.getWorkspace().getRoot().getProject(name);
		project.delete(true, true, new NullProgressMonitor());
		PROJECTS.remove(project);
		PROJECTS.add(project);
		while (PROJECTS.size() > KEPT_PROJECTS && page().getEditorReferences().length == 0) {
			PROJECTS.remove().delete(true, true, new NullProgressMonitor());
		}
		DesignFiles.newProject(project, Optional.empty(), new NullProgressMonitor());
		return project;
	}

	/** Opens a design and waits for the first check of it. */
	static DesignEditor open(IFile file) throws CoreException {
		DesignEditor editor = (DesignEditor) IDE.openEditor(page(), file, true);
		if (!until(() -> editor.session().flatMap(s -> s.current()).isPresent())) {
			throw new AssertionError("the design was never checked");
		}
		return editor;
	}

	/** The files beside a design, which come a moment after its text. */
	static GeneratedPane pane(DesignEditor editor) {
		await(() -> GeneratedPane.of(editor).isPresent(), "no files beside the design");
		return GeneratedPane.of(editor).orElseThrow();
	}

	/** As {@link #pane}, when it shows a file. */
	static GeneratedPane shownBeside(DesignEditor editor) {
		GeneratedPane pane = pane(editor);
		if (!until(() -> pane.shown().isPresent())) {
			throw new AssertionError("no file is shown");
		}
		return pane;
	}

	static void closeEditors() {
		page().closeAllEditors(false);
		settle();
	}

	/** Closes the editors, and deletes the design that views still show. */
	static void forgetDesign() throws CoreException {
		closeEditors();
		IFile shown = ActiveDesign.in(page()).flatMap(OpenDesign::file).or(ActiveDesign::last).orElse(null);
		if (shown != null) {
			shown.delete(true, new NullProgressMonitor());
		}
		await(() -> ActiveDesign.in(page()).isEmpty(), "views still show the design");
	}

	/** The control with an id, in the workbench's window or any other shell. */
	static <T extends Control> T find(Class<T> type, String id) {
		for (Control shell : Display.getCurrent().getShells()) {
			Control found = find(shell, id);
			if (found != null) {
				if (!found.getVisible() && found.getData("org.clusterwright.decoration") != null) {
					Clicks.showUnsetFields(found.getParent());
				}
				return type.cast(found);
			}
		}
		throw new AssertionError("no widget " + id);
	}

	/** As {@link #find}; absent where there is none now. */
	static <T extends Control> Optional<T> look(Class<T> type, String id) {
		for (Control shell : Display.getCurrent().getShells()) {
			Control found = find(shell, id);
			if (found != null) {
				return Optional.of(type.cast(found));
			}
		}
		return Optional.empty();
	}

	private static Control find(Control control, String id) {
		if (Objects.equals(control.getData("org.clusterwright.id"), id)) {
			return control;
		}
		if (control instanceof Composite composite) {
			for (Control child : composite.getChildren()) {
				Control found = find(child, id);
				if (found != null) {
					return found;
				}
			}
		}
		return null;
	}

	/** All controls of a type below one. */
	static <T extends Control> List<T> all(Class<T> type, Control below) {
		List<T> found = new ArrayList<>();
		if (type.isInstance(below)) {
			found.add(type.cast(below));
		}
		if (below instanceof Composite composite) {
			for (Control child : composite.getChildren()) {
				found.addAll(all(type, child));
			}
		}
		return found;
	}

	/** With {@code -Dclusterwright.pictures=true}, writes a picture of the display into {@code target}, for people. */
	static void picture(String name) {
		if (!Boolean.getBoolean("clusterwright.pictures")) {
			return;
		}
		Display display = Display.getCurrent();
		Rectangle bounds = display.getBounds();
		Image image = new Image(display, bounds.width, bounds.height);
		GC gc = new GC(display);
		gc.copyArea(image, 0, 0);
		gc.dispose();
		ImageLoader loader = new ImageLoader();
		loader.data = new ImageData[] { image.getImageData() };
		loader.save(new File("target", name + ".png").getAbsolutePath(), SWT.IMAGE_PNG);
		image.dispose();
	}
}
