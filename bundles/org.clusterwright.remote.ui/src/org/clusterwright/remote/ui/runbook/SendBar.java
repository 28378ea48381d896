package org.clusterwright.remote.ui.runbook;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.clusterwright.apply.desk.StoppingCommands;
import org.clusterwright.apply.operate.Request;
import org.clusterwright.remote.ui.cluster.Places;
import org.clusterwright.remote.ui.cluster.ReadOnlyClusters;
import org.clusterwright.remote.ui.resources.Operator;
import org.clusterwright.remote.ui.terminal.RunbookShells;
import org.clusterwright.status.live.LiveCluster;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.jface.layout.RowLayoutFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;
import org.eclipse.ui.IWorkbenchPage;

/** A button for each place that the selected command may go. */
final class SendBar extends Composite {
	private final IWorkbenchPage page;
	private final Consumer<CommandLine> sent;
	private Optional<CommandLine> shown = Optional.empty();

	SendBar(Composite parent, IWorkbenchPage page, Consumer<CommandLine> sent) {
		super(parent, SWT.NONE);
		this.page = page;
		this.sent = sent;
		setData("org.clusterwright.id", "runbook.send");
		RowLayoutFactory.fillDefaults().margins(6, 4).spacing(6).center(true).wrap(true).applyTo(this);
		addLabel(Messages.send_hint);
	}

	private void addLabel(String text) {
		new Label(this, SWT.WRAP).setText(text);
	}

	void show(Optional<LiveCluster> cluster, Optional<CommandLine> command) {
		if (command.equals(shown)) {
			return;
		}
		shown = command;
		Arrays.stream(getChildren()).forEach(Control::dispose);
		addLabel(command.isPresent() ? Messages.send_on : Messages.send_hint);
		cluster.ifPresent(on -> command.ifPresent(line -> line.targets().forEach(nodes -> addButton(on, line, nodes))));
		getParent().layout(true, true);
	}

	private void addButton(LiveCluster cluster, CommandLine line, List<String> nodes) {
		Button button = new Button(this, SWT.PUSH);
		button.setText(switch (nodes.size()) {
			case 1 -> literal(nodes.get(0)) + (line.needsConfirmation() ? "..." : "");
			case 2 -> Messages.send_both;
			default -> NLS.bind(Messages.send_all, nodes.size());
		});
		button.addListener(SWT.Selection, e -> {
			if (ReadOnlyClusters.refuses(page, cluster)) {
				return;
			}
			Optional<Request> job = StoppingCommands.job(line.text(), nodes.get(0));
			if (job.isPresent()) {
				open(cluster, job.get(), () -> markSent(line, nodes));
			} else if (!line.needsConfirmation() || confirm(cluster, line, nodes.get(0))) {
				send(cluster, line, nodes);
			}
		});
	}

	private void open(LiveCluster cluster, Request job, Runnable started) {
		Optional<Operator> operator = Operator.in(page).filter(shown -> shown.cluster() == cluster);
		if (operator.isEmpty() || !operator.get().open(job, started, () -> { })) {
			MessageDialog.openInformation(getShell(), Messages.send_title, Messages.send_notConnected);
		}
	}

	private void markSent(CommandLine line, List<String> nodes) {
		if (!isDisposed()) {
			line.sentTo().addAll(nodes);
			sent.accept(line);
		}
	}

	/** No guard has looked at such a line, so only the user runs it. */
	private static boolean isOnlyTyped(CommandLine line) {
		return !line.isForProgram() && StoppingCommands.stopsNode(line.text());
	}

	/** Enter cancels. */
	private boolean confirm(LiveCluster cluster, CommandLine line, String node) {
		String question = NLS.bind(isOnlyTyped(line) ? Messages.confirm_askToType : Messages.confirm_ask,
				new Object[] { node, Places.name(cluster.place()), line.text() });
		String verb = NLS.bind(isOnlyTyped(line) ? Messages.confirm_type : Messages.confirm_do, literal(node));
		return new MessageDialog(getShell(), Messages.confirm_title, null, literal(question), MessageDialog.WARNING, 1,
				verb, IDialogConstants.CANCEL_LABEL).open() == 0;
	}

	private void send(LiveCluster cluster, CommandLine line, List<String> nodes) {
		setEnabled(false);
		Consumer<List<String>> done = notReady -> {
			if (isDisposed()) {
				return;
			}
			setEnabled(true);
			if (notReady.isEmpty()) {
				markSent(line, nodes);
			} else {
				String why = NLS.bind(line.isForProgram() ? Messages.send_noProgram : Messages.send_notReady, String.join(", ", notReady));
				MessageDialog.openInformation(getShell(), Messages.send_title, literal(why));
			}
		};
		RunbookShells shells = new RunbookShells(page, cluster, nodes);
		if (isOnlyTyped(line)) {
			shells.type(line.text(), done);
		} else {
			shells.send(line.text(), line.isForProgram(), done);
		}
	}

	private static String literal(String text) {
		return text.replace("&", "&&");
	}
}
