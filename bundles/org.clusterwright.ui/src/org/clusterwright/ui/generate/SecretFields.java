package org.clusterwright.ui.generate;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

import org.clusterwright.ui.Messages;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.swt.SWT;
import org.eclipse.swt.accessibility.AccessibleListener;
import org.eclipse.swt.custom.ScrolledComposite;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Text;

/** A password field for each secret, and a box that shows their values. */
public final class SecretFields {
	private static final int VISIBLE_ROWS = 6;

	private SecretFields() {
	}

	/** Returns the fields by the secrets' names. The ID of each is the prefix and that name. */
	public static Map<String, Text> add(Composite area, String prefix, Collection<String> names,
			Map<String, String> values) {
		Map<String, Text> fields = new LinkedHashMap<>();
		ScrolledComposite scroll = new ScrolledComposite(area, SWT.V_SCROLL);
		Composite rows = new Composite(scroll, SWT.NONE);
		GridLayoutFactory.fillDefaults().numColumns(2).applyTo(rows);
		for (String name : names) {
			new Label(rows, SWT.NONE).setText(name + ":");
			Text field = new Text(rows, SWT.BORDER | SWT.PASSWORD);
			field.setText(values.getOrDefault(name, ""));
			field.setData("org.clusterwright.id", prefix + name);
			field.getAccessible().addAccessibleListener(AccessibleListener.getNameAdapter(e -> e.result = name));
			GridDataFactory.fillDefaults().grab(true, false).applyTo(field);
			fields.put(name, field);
		}
		rows.pack();
		scroll.setContent(rows);
		scroll.setExpandHorizontal(true);
		scroll.setShowFocusedControl(true);
		int height = rows.getSize().y * Math.min(VISIBLE_ROWS, names.size()) / names.size();
		GridDataFactory.fillDefaults().grab(true, true).hint(SWT.DEFAULT, height).applyTo(scroll);
		Button show = new Button(area, SWT.CHECK);
		show.setText(Messages.passwords_show);
		show.addListener(SWT.Selection,
				_ -> fields.values().forEach(field -> field.setEchoChar(show.getSelection() ? '\0' : '\u25cf')));
		return fields;
	}
}
