package org.clusterwright.remote.ui.changes;

import java.util.function.IntConsumer;

import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.Step;
import org.clusterwright.ui.WrappedCells;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.layout.PixelConverter;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.SashForm;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.TableItem;

/** A step's effect and diff, beside the lines of the design that are behind it. */
final class StepDetail {
	private static final int WIDE_CHARACTERS = 160;

	private final SashForm parts;
	private final StyledText diff;
	private final Table lines;
	private final IntConsumer openLine;
	private final Button asXml;
	private Step shown;

	/** @param openLine takes the number of a line of the design */
	StepDetail(Composite parent, IntConsumer openLine) {
		this.openLine = openLine;
		parts = new SashForm(parent, SWT.HORIZONTAL);
		Composite area = new Composite(parts, SWT.NONE);
		GridLayoutFactory.fillDefaults().numColumns(2).spacing(0, 0).applyTo(area);
		diff = StyledLines.createText(area, "changes.diff", Messages.nameDiff);
		GridDataFactory.fillDefaults().grab(true, true).hint(0, 0).applyTo(diff);
		asXml = new Button(area, SWT.CHECK);
		asXml.setText(Messages.stepXml);
		asXml.setToolTipText(Messages.stepXmlTip);
		Widgets.identify(asXml, "changes.xml", Messages.stepXmlTip);
		GridDataFactory.swtDefaults().align(SWT.END, SWT.BEGINNING).applyTo(asXml);
		asXml.addListener(SWT.Selection, _ -> show(shown));
		Widgets.setShown(asXml, false);
		lines = Widgets.table(parts, SWT.SINGLE, new Widgets.Column(Messages.columnDesign, 10, 1));
		lines.setHeaderVisible(false);
		Widgets.identify(lines, "changes.lines", Messages.columnDesign);
		lines.setToolTipText(Messages.planLineTip);
		lines.addListener(SWT.DefaultSelection, _ -> openSelectedLine());
		parts.addListener(SWT.Resize, _ -> arrange());
	}

	/** Side by side where there is room for both. */
	private void arrange() {
		boolean isWide = parts.getSize().x > new PixelConverter(parts).convertWidthInCharsToPixels(WIDE_CHARACTERS);
		parts.setOrientation(isWide ? SWT.HORIZONTAL : SWT.VERTICAL);
		int height = Math.max(2, parts.getSize().y);
		int needed = Math.clamp(WrappedCells.height(lines, parts.getSize().x) + 2L * parts.getSashWidth(), 1,
				Math.max(1, height / 3));
		parts.setWeights(isWide ? new int[] {3, 2} : new int[] {height - needed, needed});
	}

	static String effect(Step step) {
		return step.isOutage() && step.effect() != Effect.FULL_STOP ? NLS.bind(Messages.stepOutage, step.effectText())
				: step.effectText();
	}

	void show(Step step) {
		shown = step;
		Widgets.setShown(asXml, !step.crmDiff().equals(step.diff()));
		StyledLines text = new StyledLines();
		// The table may have cut the title off, but a diff needs the first lines more.
		if (step.diff().isEmpty()) {
			text.heading(step.title());
		}
		step.irreversible().forEach(what -> text.warning(NLS.bind(Messages.stepIrreversible, what)));
		step.notes().forEach(text::plain);
		if (!step.diff().isEmpty()) {
			text.diff(asXml.getSelection() ? step.diff() : step.crmDiff()).heading(step.title());
		}
		text.plain(NLS.bind(Messages.stepEffect, effect(step)));
		step.changes().forEach(change -> text.plain(NLS.bind(Messages.stepChange, change.text())));
		step.preconditions().forEach(condition -> text.plain(NLS.bind(Messages.stepCheck, condition.text())));
		text.showIn(diff);
		lines.removeAll();
		for (Step.DesignLine line : step.lines()) {
			Widgets.row(lines, NLS.bind(Messages.stepLine, line.number(), line.text())).setData(line);
		}
		arrange();
		parts.setMaximizedControl(step.lines().isEmpty() ? diff.getParent() : null);
	}

	/** The first line, if none is selected. */
	void openSelectedLine() {
		if (lines.getItemCount() > 0) {
			TableItem item = lines.getItem(Math.max(0, lines.getSelectionIndex()));
			openLine.accept(((Step.DesignLine) item.getData()).number());
		}
	}
}
