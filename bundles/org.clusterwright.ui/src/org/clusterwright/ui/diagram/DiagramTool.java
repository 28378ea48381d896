package org.clusterwright.ui.diagram;

import java.util.function.Consumer;

import org.clusterwright.ui.Icons;
import org.eclipse.jface.action.Action;
import org.eclipse.jface.action.IAction;

/** A button of a diagram's toolbar. */
final class DiagramTool extends Action {
	private final Consumer<IAction> run;

	private DiagramTool(String icon, String text, int style, Consumer<IAction> run) {
		super(text, style);
		this.run = run;
		setId("org.clusterwright.ui.diagram." + icon);
		setToolTipText(text);
		setImageDescriptor(Icons.named(icon));
	}

	/** The name of the icon is also the end of the ID. */
	static IAction of(String icon, String text, int style, Consumer<IAction> run) {
		return new DiagramTool(icon, text, style, run);
	}

	@Override
	public void run() {
		run.accept(this);
	}
}
