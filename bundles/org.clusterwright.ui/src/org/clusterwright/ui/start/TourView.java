package org.clusterwright.ui.start;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.core.help.Guide;
import org.clusterwright.core.output.plan.FileRef;
import org.clusterwright.model.findings.Place;
import org.clusterwright.ui.Controls;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.design.SnapshotFeed;
import org.clusterwright.ui.editor.DesignEditor;
import org.clusterwright.ui.preview.GeneratedPane;
import org.clusterwright.ui.wizards.ExampleDesign;
import org.clusterwright.ui.wizards.ExamplesWizard;
import org.eclipse.core.commands.AbstractHandler;
import org.eclipse.core.commands.ExecutionEvent;
import org.eclipse.core.commands.ExecutionException;
import org.eclipse.core.runtime.CoreException;
import org.eclipse.jface.dialogs.ErrorDialog;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.layout.RowLayoutFactory;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Text;
import org.eclipse.ui.IWorkbench;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.IWorkbenchWindow;
import org.eclipse.ui.WorkbenchException;
import org.eclipse.ui.handlers.HandlerUtil;
import org.eclipse.ui.part.ViewPart;

/**
 * Leads from the example to a bundle, one step at a time, in a strip below the editor. The steps are in {@link Guide#tour}: a link with a label
 * becomes a button, and one without sets the scene.
 */
public final class TourView extends ViewPart {
	public static final String ID = "org.clusterwright.ui.tour";

	private final List<Guide.Step> steps = Guide.tour().steps();
	private int step;
	private Label title;
	private Text text;
	private Composite actions;
	private Button back;
	private Button next;

	/** Opens the example and shows the first step. */
	public static final class Start extends AbstractHandler {
		@Override
		public Object execute(ExecutionEvent event) throws ExecutionException {
			IWorkbenchWindow window = HandlerUtil.getActiveWorkbenchWindowChecked(event);
			IWorkbench workbench = window.getWorkbench();
			try {
				WelcomePart.dismiss();
				IWorkbenchPage page = workbench.showPerspective(workbench.getPerspectiveRegistry().getDefaultPerspective(), window);
				((TourView) page.showView(ID)).go(0);
				return null;
			} catch (WorkbenchException e) {
				throw new ExecutionException(e.getMessage(), e);
			}
		}
	}

	/** Works from the editor too, where several steps leave the focus. */
	public static final class Next extends AbstractHandler {
		@Override
		public Object execute(ExecutionEvent event) {
			if (HandlerUtil.getActiveWorkbenchWindow(event).getActivePage().findView(ID) instanceof TourView tour) {
				tour.go(tour.step + 1);
			}
			return null;
		}
	}

	@Override
	public void createPartControl(Composite parent) {
		GridLayoutFactory.fillDefaults().numColumns(4).margins(10, 2).spacing(5, 2).applyTo(parent);
		title = new Label(parent, SWT.NONE);
		title.setFont(JFaceResources.getFontRegistry().getBold(JFaceResources.DIALOG_FONT));
		title.setData("org.clusterwright.id", "tour.title");
		GridDataFactory.fillDefaults().grab(true, false).align(SWT.FILL, SWT.CENTER).applyTo(title);
		actions = new Composite(parent, SWT.NONE);
		RowLayoutFactory.fillDefaults().wrap(false).spacing(5).margins(1, 1).applyTo(actions);
		back = Controls.button(parent, "tour.back", Messages.tour_back, () -> go(step - 1));
		next = Controls.button(parent, "tour.next", Messages.tour_next, () -> go(step + 1));
		text = new Text(parent, SWT.READ_ONLY | SWT.WRAP | SWT.V_SCROLL);
		GridDataFactory.fillDefaults().span(4, 1).grab(true, true).hint(1, 1).applyTo(text);
		show();
	}

	private void go(int number) {
		if (number == steps.size()) {
			getSite().getPage().hideView(this);
			return;
		}
		step = number;
		show();
		steps.get(step).actions().stream().filter(action -> action.label().isEmpty()).forEach(this::run);
		if (actions.getChildren().length > 0) {
			getSite().getPage().activate(this);
			actions.setFocus();
		}
	}

	private void show() {
		Guide.Step shown = steps.get(step);
		title.setText((step + 1) + "/" + steps.size() + "  " + shown.title());
		text.setText(shown.text());
		Stream.of(actions.getChildren()).forEach(Control::dispose);
		shown.actions().stream().filter(action -> !action.label().isEmpty()).forEach(action -> Controls.button(actions, "tour.action", action.label(), () -> run(action)));
		back.setEnabled(step > 0);
		next.setText(step == steps.size() - 1 ? Messages.tour_done : Messages.tour_next);
		title.getParent().layout(true, true);
	}

	/** Always on the example: the steps invite typing, which must not go into the user's own design. */
	private void run(Guide.Action action) {
		IWorkbenchPage page = getSite().getPage();
		try {
			ExamplesWizard.open(ExampleDesign.TUTORIAL, page);
		} catch (CoreException e) {
			ErrorDialog.openError(getSite().getShell(), getPartName(), null, e.getStatus());
			return;
		}
		if (page.getActiveEditor() instanceof DesignEditor editor && editor.document() != null) {
			String[] target = action.target().split(":", 2);
			switch (target[0]) {
				case "command" -> WelcomeActions.command(target[1], Map.of(), page.getWorkbenchWindow());
				case "page" -> editor.setActivePage(target[1]);
				case "select" -> select(editor, target[1]);
				case "file" -> SnapshotFeed.whenChecked(editor, snapshot -> snapshot.plan().flatMap(plan -> plan.trees().stream().findFirst())
						.ifPresent(node -> GeneratedPane.reveal(editor, new FileRef(node.name(), target[1]), Place.START)));
				default -> throw new IllegalArgumentException(action.target());
			}
		}
	}

	/** The pattern matches from the first word of a line; as in grep -P, the selection starts at \K. */
	private static void select(DesignEditor editor, String pattern) {
		String design = editor.document().get();
		Matcher match = Pattern.compile("(?m)^\\h*" + pattern.replace("\\K", "(") + ")").matcher(design);
		if (match.find()) {
			editor.reveal(Place.in(design, match.start(1), match.end(1) - match.start(1)));
		}
	}

	@Override
	public void setFocus() {
		next.setFocus();
	}
}
