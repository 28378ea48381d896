package org.clusterwright.remote.ui.resources;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import org.clusterwright.status.ActionAdvice;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.ClusterWatch;
import org.clusterwright.status.WhyText;
import org.clusterwright.ui.design.OpenDesign;
import org.eclipse.jface.dialogs.Dialog;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Combo;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Text;

/** Says why a resource is where it is, or nowhere, and offers the first cure. It follows the cluster. */
final class WhyDialog extends Dialog {
	private record Shown(String text, Optional<Cure> cure, List<String> nodes) {
	}

	private final OpenDesign design;
	private final String resource;
	private final Operator operator;
	private Combo nodes;
	private Text text;
	private ClusterWatch watch;
	private Optional<Cure> cure = Optional.empty();
	private int questions;

	WhyDialog(Shell parent, OpenDesign design, String resource, Operator operator) {
		super(parent);
		this.design = design;
		this.resource = resource;
		this.operator = operator;
		setBlockOnOpen(false);
	}

	@Override
	protected boolean isResizable() {
		return true;
	}

	@Override
	protected Control createDialogArea(Composite parent) {
		getShell().setText(NLS.bind(Messages.whyTitle, resource));
		Composite area = (Composite) super.createDialogArea(parent);
		nodes = new Combo(area, SWT.READ_ONLY);
		nodes.setItems(Messages.whyAllNodes);
		nodes.select(0);
		nodes.setToolTipText(Messages.whyNodeTip);
		nodes.addListener(SWT.Selection, _ -> ask(watch));
		GridDataFactory.fillDefaults().applyTo(nodes);
		text = new Text(area, SWT.MULTI | SWT.WRAP | SWT.READ_ONLY | SWT.V_SCROLL | SWT.BORDER);
		text.setData("org.clusterwright.id", "why.text");
		text.setText(Messages.asking);
		GridDataFactory.fillDefaults().grab(true, true)
				.hint(convertWidthInCharsToPixels(90), convertHeightInCharsToPixels(16)).applyTo(text);
		FollowedStatus status = new FollowedStatus(design, this::ask);
		area.addDisposeListener(_ -> status.end());
		return area;
	}

	@Override
	protected void createButtonsForButtonBar(Composite parent) {
		createButton(parent, IDialogConstants.OK_ID, "", false).setVisible(false);
		createButton(parent, IDialogConstants.CANCEL_ID, IDialogConstants.CLOSE_LABEL, true).setFocus();
	}

	private void ask(ClusterWatch next) {
		watch = next;
		ClusterStatus status = next == null ? null : next.status();
		if (status != null) {
			int question = ++questions;
			Optional<String> node = Optional.of(nodes.getText()).filter(_ -> nodes.getSelectionIndex() > 0);
			CompletableFuture.supplyAsync(() -> answer(status, node)).thenAcceptAsync(shown -> {
				if (question == questions && !text.isDisposed()) {
					show(shown);
				}
			}, text.getDisplay());
		}
	}

	private Shown answer(ClusterStatus status, Optional<String> node) {
		return status.why(resource, node).map(why -> new Shown(
				String.join("\n", WhyText.lines(why, _ -> Optional.empty())),
				why.chains().stream().flatMap(chain -> new ActionAdvice(status).of(chain.cause()).stream())
						.flatMap(action -> operator.cure(action).stream()).findFirst(),
				status.explainer().orElseThrow().nodes()))
				.orElseGet(() -> new Shown(NLS.bind(Messages.whyUnknown, WhyText.unanswered(status)),
						Optional.empty(), List.of()));
	}

	private void show(Shown shown) {
		if (!text.getText().equals(shown.text)) {
			text.setText(shown.text);
		}
		shown.nodes.stream().filter(node -> nodes.indexOf(node) < 0).forEach(nodes::add);
		cure = shown.cure;
		Button button = getButton(IDialogConstants.OK_ID);
		button.setVisible(cure.isPresent());
		button.setText(cure.map(found -> found.title().replace("&", "&&") + "...").orElse(""));
		setButtonLayoutData(button);
		button.requestLayout();
	}

	@Override
	protected void okPressed() {
		super.okPressed();
		cure.ifPresent(found -> found.open().run());
	}
}
