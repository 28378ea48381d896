package org.clusterwright.ui.editor.forms;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.core.editing.session.TypedValues;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.ui.Icons;
import org.clusterwright.ui.Messages;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Link;

/** Says why a value typed into a field or cell is not accepted. It sits below each form, so that neither fields nor tabs shift while the user types. */
public final class RefusalBar {
	/** Most values are invalid until they are complete. */
	private static final int PAUSE_MILLIS = 600;

	private final Composite parent;
	private final FormHost editor;
	private Map<TypedValues.Spot, TypedValues.Typed> shown = Map.of();
	private Composite bar;

	/** @param parent has a grid of one column */
	public RefusalBar(Composite parent, FormHost editor) {
		this.parent = parent;
		this.editor = editor;
		Runnable update = this::update;
		editor.forms().typed().addListener(() -> Display.getCurrent().timerExec(PAUSE_MILLIS, update));
		update();
	}

	private void update() {
		Map<TypedValues.Spot, TypedValues.Typed> refused = new LinkedHashMap<>(editor.forms().typed().present());
		refused.values().removeIf(typed -> typed.reason().isEmpty());
		if (parent.isDisposed() || refused.equals(shown)) {
			return;
		}
		if (bar != null) {
			bar.dispose();
		}
		Optional<TypedValues.Spot> newest = refused.keySet().stream().min(Comparator.comparing(spot -> refused.get(spot).equals(shown.get(spot))));
		newest.ifPresent(spot -> show(spot, refused.get(spot)));
		shown = refused;
		parent.layout();
	}

	private void show(TypedValues.Spot spot, TypedValues.Typed typed) {
		bar = new Composite(parent, SWT.NONE);
		GridLayoutFactory.swtDefaults().numColumns(3).applyTo(bar);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(bar);
		new Label(bar, SWT.NONE).setImage(Icons.of(Severity.ERROR));
		Label reason = new Label(bar, SWT.WRAP);
		reason.setText((typed.title().replaceFirst(":$", "") + ": " + typed.reason().orElseThrow()).replace("&", "&&"));
		reason.setData("org.clusterwright.id", "refusal.reason");
		GridDataFactory.fillDefaults().grab(true, false).applyTo(reason);
		Link link = new Link(bar, SWT.NONE);
		link.setText(Messages.refusal_show);
		link.addListener(SWT.Selection, e -> editor.showField(spot));
	}
}
