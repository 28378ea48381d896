package org.clusterwright.ui.preview;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.clusterwright.dsl.ide.Reason;
import org.clusterwright.model.findings.Place;
import org.clusterwright.ui.Controls;
import org.clusterwright.ui.Messages;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Link;

/** The line under a native file that says why the line at the caret is there, with links to where that is written. */
final class OriginBar {
	private static final int NARROW = 100;

	private final Link text;
	private List<Place> places = List.of();

	OriginBar(Composite parent, Consumer<Place> go) {
		Composite bar = new Composite(parent, SWT.NONE);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(bar);
		GridLayoutFactory.fillDefaults().margins(6, 3).applyTo(bar);
		text = new Link(bar, SWT.WRAP);
		text.setData("org.clusterwright.id", "generated.why");
		GridDataFactory.fillDefaults().grab(true, false).hint(NARROW, SWT.DEFAULT).applyTo(text);
		text.addListener(SWT.Selection, e -> {
			int index = e.text == null || !e.text.matches("\\d+") ? 0 : Integer.parseInt(e.text);
			if (index < places.size()) {
				go.accept(places.get(index));
			}
		});
	}

	/** @param makesNothing whether a form shows something from which no line of any file comes */
	void show(Optional<Reason> reason, boolean makesNothing) {
		places = reason.stream().flatMap(r -> Stream.concat(Stream.of(r.element()), r.inputs().stream())).flatMap(l -> l.place().stream()).distinct().toList();
		String next = reason.map(this::sentence)
				.orElse(makesNothing ? Messages.generated_whyNoLines : Messages.generated_whyNothing);
		if (!next.equals(text.getText())) {
			text.setText(next);
			text.requestLayout();
		}
	}

	private String sentence(Reason reason) {
		List<String> inputs = reason.inputs().stream().filter(i -> !i.text().equals(reason.element().text())).map(this::link).toList();
		return reason.sentence(Controls::literal, this::link) + (inputs.isEmpty() ? "" : NLS.bind(Messages.generated_whyInputs, String.join(", ", inputs)));
	}

	private String link(Reason.Link link) {
		String words = Controls.literal(link.text());
		return link.place().map(p -> "<a href=\"" + places.indexOf(p) + "\">" + words + "</a>").orElse(words);
	}
}
