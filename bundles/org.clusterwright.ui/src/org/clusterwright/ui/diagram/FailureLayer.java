package org.clusterwright.ui.diagram;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

import org.clusterwright.core.diagram.LiveState;
import org.clusterwright.core.diagram.whatif.Forecast;
import org.clusterwright.core.diagram.whatif.PartBoxes;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.failure.Part;
import org.clusterwright.model.failure.Phrases;
import org.clusterwright.ui.Controls;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.design.OpenDesign;
import org.clusterwright.ui.whatif.Scenario;
import org.clusterwright.ui.whatif.WhatIfView;
import org.eclipse.core.runtime.ILog;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Link;
import org.eclipse.swt.widgets.Menu;
import org.eclipse.swt.widgets.MenuItem;
import org.eclipse.ui.PartInitException;
import org.eclipse.ui.PlatformUI;

/** Lets the user fail parts in a diagram, by its menu or the keyboard, and says above it what the diagram then shows. */
final class FailureLayer {
	private static final int NARROW = 120;

	private final Link banner;
	private final Runnable redraw;
	private final Runnable listener = this::changed;
	private DiagramCanvas canvas;
	private Supplier<Optional<EffectiveCluster>> cluster;
	private Scenario scenario;

	FailureLayer(Composite panel, Runnable redraw) {
		this.redraw = redraw;
		banner = new Link(panel, SWT.WRAP);
		banner.setData("org.clusterwright.id", "diagram.whatIf");
		banner.setVisible(false);
		GridDataFactory.fillDefaults().grab(true, false).indent(8, 2).hint(NARROW, SWT.DEFAULT).exclude(true).applyTo(banner);
		banner.addListener(SWT.Selection, e -> {
			switch (e.text) {
				case "replay" -> scenario.replay();
				case "restore" -> scenario.restore();
				default -> showTimeline();
			}
		});
	}

	/** @param shown the design that the canvas shows */
	void attach(DiagramCanvas to, Supplier<Optional<EffectiveCluster>> shown) {
		canvas = to;
		cluster = shown;
		canvas.addListener(SWT.KeyDown, e -> {
			if (e.character == 'x') {
				selected().stream().findFirst().ifPresent(p -> scenario.toggle(p.name()));
			} else if (e.character == 'r') {
				restore();
			}
		});
	}

	/** Null follows none. */
	void follow(OpenDesign design) {
		if (scenario != null) {
			scenario.leave(listener);
		}
		scenario = design == null ? null : Scenario.join(design, listener);
		if (design != null || banner.getVisible()) {
			changed();
		}
	}

	void restore() {
		if (scenario != null) {
			scenario.restore();
		}
	}

	/** Absent while nothing has failed. */
	Optional<LiveState> state() {
		return forecast().map(f -> f.consequences().at(scenario.line().map(Forecast.Line::atMillis).orElse(Long.MAX_VALUE)));
	}

	/** The failures of the selected box, at the top of a menu. */
	void fill(Menu menu) {
		List<Part> parts = selected();
		for (Part part : parts) {
			MenuItem item = new MenuItem(menu, SWT.CHECK, parts.indexOf(part));
			item.setText(NLS.bind(Messages.whatIf_title, part.failure()).replace("&", "&&") + (part == parts.getFirst() ? "\tX" : ""));
			item.setSelection(scenario.failed().contains(part.name()));
			item.addListener(SWT.Selection, e -> scenario.toggle(part.name()));
		}
		if (forecast().isPresent()) {
			MenuItem item = new MenuItem(menu, SWT.PUSH, parts.size());
			item.setText(Messages.whatIf_restore + "\tR");
			item.addListener(SWT.Selection, e -> scenario.restore());
		}
	}

	private List<Part> selected() {
		return canvas.scene().filter(s -> scenario != null && !canvas.selected().isEmpty())
				.flatMap(scene -> cluster.get().map(c -> new PartBoxes(scene).at(canvas.selected().getFirst(), c))).orElse(List.of());
	}

	private Optional<Forecast> forecast() {
		return Optional.ofNullable(scenario).flatMap(Scenario::forecast);
	}

	private void changed() {
		if (banner.isDisposed() || canvas.isDisposed()) {
			return;
		}
		forecast().ifPresent(f -> {
			String moment = scenario.line().map(l -> Phrases.seconds(l.atMillis()) + ": " + l.text()).orElse(Forecast.label(f.verdict()) + ": " + f.summary());
			banner.setText(NLS.bind(Messages.whatIf_banner, new Object[] { Controls.literal(f.title()), Controls.literal(moment), f.stack() }));
		});
		Controls.show(banner, forecast().isPresent());
		banner.getParent().layout(true);
		redraw.run();
	}

	private void showTimeline() {
		try {
			PlatformUI.getWorkbench().getActiveWorkbenchWindow().getActivePage().showView(WhatIfView.ID);
		} catch (PartInitException e) {
			ILog.of(getClass()).error("cannot open the What If view", e);
		}
	}
}
