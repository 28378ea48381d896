package org.clusterwright.ui;

import java.util.List;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.swt.SWT;
import org.eclipse.swt.layout.GridLayout;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Shell;

/** A question whose buttons say what they do. The first is the default and harmless; Escape is no answer, and changes nothing. */
public final class DecisionDialog {
	/** A button: its id for tests, and what it says. */
	public record Answer(String id, String label) {
	}

	private DecisionDialog() {
	}

	/** Whether what was entered into a dialog may go with it; Escape is pressed too easily. */
	public static boolean discards(Shell shell) {
		return ask(shell, MessageDialog.QUESTION, Messages.discard_title, Messages.discard_ask,
				new Answer("discard.no", Messages.discard_no), new Answer("discard.yes", Messages.discard_yes)).equals("discard.yes");
	}

	/** The id of the answer; empty where the dialog was closed without one. @param kind as in {@link MessageDialog}: how grave it is */
	public static String ask(Shell shell, int kind, String title, String message, Answer... answers) {
		List<Answer> all = List.of(answers);
		MessageDialog dialog = new MessageDialog(shell, title, null, message, kind, 0, all.stream().map(Answer::label).toArray(String[]::new)) {
			@Override
			protected Button createButton(Composite parent, int id, String label, boolean first) {
				Button button = super.createButton(parent, id, label, first);
				button.setData("org.clusterwright.id", all.get(id).id());
				return button;
			}

			@Override
			protected void createButtonsForButtonBar(Composite parent) {
				super.createButtonsForButtonBar(parent);
				wrap(parent);
			}

			@Override
			protected void initializeBounds() {
				super.initializeBounds();
				int cancel = all.stream().map(Answer::label).toList().indexOf(IDialogConstants.CANCEL_LABEL);
				if (cancel >= 0) {
					ButtonOrder.placeCancel(getButton(cancel));
				}
			}
		};
		int answer = dialog.open();
		return answer < 0 || answer >= all.size() ? "" : all.get(answer).id();
	}

	/** Buttons that do not fit across the screen continue on another row. */
	private static void wrap(Composite buttons) {
		GridLayout layout = (GridLayout) buttons.getLayout();
		int room = buttons.getMonitor().getClientArea().width * 9 / 10;
		while (layout.numColumns > 1 && buttons.computeSize(SWT.DEFAULT, SWT.DEFAULT).x > room) {
			layout.numColumns--;
		}
	}

	/** Asks before a destructive action; Cancel is the default. */
	public static boolean confirms(Shell shell, String title, String message, String action) {
		Answer yes = new Answer("confirm.yes", action);
		return ask(shell, MessageDialog.WARNING, title, message, new Answer("confirm.no", IDialogConstants.CANCEL_LABEL), yes).equals(yes.id());
	}
}
