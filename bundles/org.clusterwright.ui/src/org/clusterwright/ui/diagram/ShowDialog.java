package org.clusterwright.ui.diagram;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.diagram.DiagramOptions;
import org.clusterwright.core.diagram.DiagramOptions.Layer;
import org.clusterwright.ui.Messages;
import org.eclipse.jface.dialogs.Dialog;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Group;
import org.eclipse.swt.widgets.Link;
import org.eclipse.swt.widgets.Shell;

/** Chooses the nodes and parts that a diagram shows. */
final class ShowDialog extends Dialog {
	private static final int COLUMNS = 4;

	private final List<String> names;
	private final Map<String, Button> nodes = new HashMap<>();
	private final Map<Layer, Button> layers = new EnumMap<>(Layer.class);
	private DiagramOptions options;

	ShowDialog(Shell parent, List<String> names, DiagramOptions options) {
		super(parent);
		this.names = names;
		this.options = options;
	}

	DiagramOptions options() {
		return options;
	}

	@Override
	protected Control createDialogArea(Composite parent) {
		getShell().setText(Messages.diagram_showTitle);
		Composite area = (Composite) super.createDialogArea(parent);
		Group ofNodes = group(area, Messages.diagram_showNodes, COLUMNS);
		names.forEach(name -> nodes.put(name, checkbox(ofNodes, name, !options.hiddenNodes().contains(name))));
		Link select = new Link(ofNodes, SWT.NONE);
		select.setText(Messages.diagram_showSelect);
		GridDataFactory.fillDefaults().span(COLUMNS, 1).applyTo(select);
		select.addListener(SWT.Selection, e -> {
			nodes.values().forEach(b -> b.setSelection(e.text.equals("all")));
			changed();
		});
		Group ofLayers = group(area, Messages.diagram_showParts, 1);
		Stream.of(Layer.values()).forEach(layer -> layers.put(layer, checkbox(ofLayers, label(layer), options.shows(layer))));
		return area;
	}

	private static String label(Layer layer) {
		return switch (layer) {
			case GUESTS -> Messages.diagram_showGuests;
			case SYSTEM -> Messages.diagram_showSystem;
			case POWER -> Messages.diagram_showPower;
			case NOTES -> Messages.diagram_showNotes;
		};
	}

	private static Group group(Composite parent, String title, int columns) {
		Group group = new Group(parent, SWT.NONE);
		group.setText(title);
		GridLayoutFactory.swtDefaults().numColumns(columns).equalWidth(true).applyTo(group);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(group);
		return group;
	}

	private Button checkbox(Composite parent, String text, boolean checked) {
		Button button = new Button(parent, SWT.CHECK);
		button.setText(text);
		button.setSelection(checked);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(button);
		button.addListener(SWT.Selection, e -> changed());
		return button;
	}

	private void changed() {
		options = new DiagramOptions(options.sizes(), unchecked(nodes), unchecked(layers));
		getButton(IDialogConstants.OK_ID).setEnabled(options.hiddenNodes().size() < nodes.size());
	}

	private static <T> Set<T> unchecked(Map<T, Button> buttons) {
		return buttons.keySet().stream().filter(k -> !buttons.get(k).getSelection()).collect(Collectors.toSet());
	}
}
