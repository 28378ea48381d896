package org.clusterwright.remote.ui.practice;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.text.VisibleText;
import org.clusterwright.practice.Event;
import org.clusterwright.practice.PracticeCluster;
import org.clusterwright.practice.PracticePlan;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Text;
import org.eclipse.ui.PlatformUI;

/** Messages whose text can be copied: they hold commands to run, or quote a node. */
final class PracticeDialogs {
	private static final int COLUMNS = 90;
	private static final int MOST_LINES = 16;
	private static final int LAST_EVENTS = 500;

	private PracticeDialogs() {
	}

	static void failed(String what, String why) {
		open(MessageDialog.ERROR, what, Stream.of((Character.toUpperCase(why.charAt(0)) + why.substring(1)).split("\n")).toList(), "\n\n");
	}

	/** Says nothing if all went well. */
	static void started(PracticeCluster cluster) {
		// The user has agreed to go without these devices.
		List<String> troubles = cluster.troubles().stream().filter(trouble -> Collections.disjoint(List.of(trouble.split("[\\s,:]+")), cluster.plan().absentDevices())).toList();
		if (!troubles.isEmpty()) {
			open(MessageDialog.WARNING, Messages.started_troubles, troubles, "\n\n");
		}
	}

	static void simulated(PracticeCluster cluster) {
		List<String> sentences = new ArrayList<>(PracticePlan.SIMULATED);
		if (!cluster.plan().standIns().isEmpty()) {
			sentences.add(NLS.bind(Messages.about_standIns, String.join(", ", cluster.plan().standIns())));
		}
		sentences.addAll(cluster.plan().aboutApplications());
		sentences.add(NLS.bind(Messages.about_secrets, PracticePlan.PASSWORD));
		sentences.addAll(cluster.limits());
		sentences.addAll(troubles(cluster));
		open(MessageDialog.INFORMATION, NLS.bind(Messages.about_message, cluster.plan().stack()), sentences, "\n\n");
	}

	/** Call it in the background. */
	static void journal(PracticeCluster cluster) throws IOException {
		List<String> lines = cluster.journal(LAST_EVENTS).reversed().stream().map(Event::line).toList();
		PlatformUI.getWorkbench().getDisplay().asyncExec(() -> open(MessageDialog.INFORMATION, Messages.journal_message, lines, "\n"));
	}

	private static List<String> troubles(PracticeCluster cluster) {
		return Stream.concat(cluster.plan().unsimulated().stream(), cluster.troubles().stream()).toList();
	}

	private static void open(int kind, String message, List<String> lines, String separator) {
		MessageDialog dialog = new MessageDialog(PlatformUI.getWorkbench().getModalDialogShellProvider().getShell(), Messages.title, null, message, kind, 0, IDialogConstants.CLOSE_LABEL) {
			@Override
			protected Control createCustomArea(Composite parent) {
				Text text = new Text(parent, SWT.BORDER | SWT.READ_ONLY | SWT.MULTI | SWT.WRAP | SWT.V_SCROLL);
				text.setData("org.clusterwright.id", "practice.details");
				text.setText(lines.stream().map(VisibleText::of).collect(Collectors.joining(separator)));
				initializeDialogUnits(text);
				int width = Math.min(convertWidthInCharsToPixels(COLUMNS), parent.getMonitor().getClientArea().width * 3 / 4);
				int height = Math.min(text.computeSize(width, SWT.DEFAULT).y, Math.min(MOST_LINES * text.getLineHeight(), parent.getMonitor().getClientArea().height / 2));
				GridDataFactory.fillDefaults().grab(true, true).hint(width, height).applyTo(text);
				return text;
			}

			@Override
			protected boolean customShouldTakeFocus() {
				return false;
			}

			@Override
			protected boolean isResizable() {
				return true;
			}
		};
		// The views go on following the cluster behind it.
		dialog.setBlockOnOpen(false);
		dialog.open();
	}
}
