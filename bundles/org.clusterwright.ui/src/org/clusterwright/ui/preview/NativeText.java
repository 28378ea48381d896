package org.clusterwright.ui.preview;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.clusterwright.core.output.diff.LineDiff.Change;
import org.clusterwright.core.output.trace.GeneratedLines;
import org.clusterwright.core.output.trace.TraceIndex;
import org.clusterwright.dsl.ide.Reason;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.ui.Colours;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.jface.text.BadLocationException;
import org.eclipse.jface.text.Document;
import org.eclipse.jface.text.IDocument;
import org.eclipse.jface.text.ITextHover;
import org.eclipse.jface.text.Region;
import org.eclipse.jface.text.TextPresentation;
import org.eclipse.jface.text.presentation.IPresentationReconciler;
import org.eclipse.jface.text.source.ISourceViewer;
import org.eclipse.jface.text.source.SourceViewer;
import org.eclipse.jface.text.source.SourceViewerConfiguration;
import org.eclipse.jface.util.IPropertyChangeListener;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyleRange;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.widgets.Canvas;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Event;

/** One native file, coloured, as it is generated or with what was typed into it. When the file is made anew only what changed is replaced, so scroll position and selection stay. */
final class NativeText {
	/** How much of the background covers an outdated text, out of 255. */
	private static final int FADING = 110;

	/** That of the shown file, which other panes may show too. */
	private IDocument document = new Document();
	private final SourceViewer viewer;
	private final SourceViewerConfiguration configuration = new SourceViewerConfiguration() {
		@Override
		public ITextHover getTextHover(ISourceViewer source, String contentType) {
			return new OriginHover(NativeText.this::why);
		}

		/** The usual one would clear every style at each change. */
		@Override
		public IPresentationReconciler getPresentationReconciler(ISourceViewer source) {
			return null;
		}
	};
	private final LineMargin margin;
	/** For hovers, which run in the background. */
	private volatile TraceIndex trace;
	private volatile NativeFile shown;
	private List<GeneratedLines.Line> made = List.of();
	private List<Region> matches = List.of();
	private boolean old;
	/** Whether {@link #show} is changing the document; it colors the text itself afterward. */
	private boolean fetching;
	/** Whether the text is not the generated one, so that the trace does not speak of it. */
	private volatile boolean edited;

	NativeText(Composite parent) {
		// The dark theme gives a text in a plain composite a gray on which the syntax colors are hard to read.
		Composite row = new Canvas(parent, SWT.NONE);
		GridDataFactory.fillDefaults().grab(true, true).applyTo(row);
		GridLayoutFactory.fillDefaults().numColumns(2).spacing(0, 0).applyTo(row);
		viewer = new SourceViewer(row, null,
				SWT.V_SCROLL | SWT.H_SCROLL | SWT.MULTI | SWT.READ_ONLY | SWT.FULL_SELECTION);
		viewer.configure(configuration);
		viewer.setEditable(false);
		viewer.setDocument(document);
		viewer.activatePlugins();
		StyledText text = viewer.getTextWidget();
		text.setFont(JFaceResources.getTextFont());
		text.setLeftMargin(6);
		// GTK draws the scroll bar over the text, where it would hide the end of a wrapped line.
		text.setRightMargin(12);
		text.setData("org.clusterwright.id", "generated.text");
		GridDataFactory.fillDefaults().grab(true, true).hint(1, 1).applyTo(text);
		HangingIndent.install(text);
		margin = new LineMargin(text);
		text.addListener(SWT.Paint, this::fade);
		IPropertyChangeListener recolour = event -> {
			if (Colours.isOurs(event.getProperty())) {
				colour();
				margin.refresh();
			} else if (event.getProperty().equals(JFaceResources.TEXT_FONT)) {
				text.setFont(JFaceResources.getTextFont());
				margin.refresh();
			}
		};
		Colours.registry().addListener(recolour);
		JFaceResources.getFontRegistry().addListener(recolour);
		text.addDisposeListener(e -> {
			Colours.registry().removeListener(recolour);
			JFaceResources.getFontRegistry().removeListener(recolour);
		});
	}

	StyledText widget() {
		return viewer.getTextWidget();
	}

	SourceViewerConfiguration configuration() {
		return configuration;
	}

	SourceViewer viewer() {
		return viewer;
	}

	/** Null shows nothing. {@code index} explains the file; {@code text} gives the document that says it, or what the user made of it and has not applied. */
	void show(NativeFile file, TraceIndex index, boolean draft, Supplier<IDocument> text) {
		boolean same = shown != null && file != null && shown.path().equals(file.path()) && shown.syntax() == file.syntax();
		int top = same ? widget().getTopIndex() : 0;
		trace = index;
		shown = file;
		edited = draft;
		if (!same) {
			highlight(List.of());
			matches = List.of();
			margin.showChanges(List.of());
		}
		String before = document.get();
		IDocument next = file == null ? new Document() : fetch(text);
		if (next != document) {
			Point selection = viewer.getSelectedRange();
			document = next;
			viewer.setDocument(next);
			if (same) {
				viewer.setSelectedRange(Math.min(selection.x, next.getLength()), 0);
			}
		} else if (before.equals(next.get())) {
			return;
		}
		widget().setTopIndex(top);
		colour();
	}

	private IDocument fetch(Supplier<IDocument> text) {
		fetching = true;
		try {
			return text.get();
		} finally {
			fetching = false;
		}
	}

	void setWrap(boolean wrap) {
		int top = widget().getTopIndex();
		widget().setWordWrap(wrap);
		widget().setTopIndex(top);
	}

	/** Frames what was found. */
	void showMatches(List<Region> next) {
		if (!matches.equals(next)) {
			matches = next;
			colour();
		}
	}

	/** Is told when the text changes, whoever does it. */
	void onChange(Runnable changed) {
		viewer.addTextListener(e -> {
			if (e.getDocumentEvent() != null) {
				changed.run();
			}
		});
	}

	String content() {
		return document.get();
	}

	boolean isEdited() {
		return edited;
	}

	/** Whether what is in the viewer is the user's; the marks of the generated text go then. */
	void setEdited(boolean next) {
		edited = next;
		if (next) {
			highlight(List.of());
			margin.showChanges(List.of());
		}
		if (!fetching) {
			colour();
		}
	}

	/** The lines that the selection of the design makes. */
	void highlight(List<GeneratedLines.Line> lines) {
		List<GeneratedLines.Line> next = edited ? List.of() : lines;
		if (!made.equals(next)) {
			made = next;
			margin.showSelection(next);
		}
	}

	List<GeneratedLines.Line> highlighted() {
		return made;
	}

	/** What the last edit changed, as bars beside the line numbers. */
	void showChanges(List<Change> next) {
		margin.showChanges(edited ? List.of() : next);
	}

	/** Faded, because the design has moved on and has errors. */
	void setOld(boolean next) {
		if (old != next) {
			old = next;
			widget().redraw();
		}
	}

	private void colour() {
		if (shown == null) {
			return;
		}
		TextPresentation presentation = NativeColouring.ofFile(shown, document.get());
		presentation.mergeStyleRanges(matches.stream().filter(m -> m.getOffset() + m.getLength() <= document.getLength())
				.map(NativeText::framed).toArray(StyleRange[]::new));
		presentation.mergeStyleRanges(HangingIndent.narrowed(document.get(), widget()));
		StyleChange.apply(widget(), presentation);
	}

	/** A gray style would make the widget measure every line again, twice for each half-typed statement. */
	private void fade(Event paint) {
		if (old) {
			paint.gc.setAlpha(FADING);
			paint.gc.setBackground(widget().getBackground());
			paint.gc.fillRectangle(paint.getBounds());
			paint.gc.setAlpha(255);
		}
	}

	private static StyleRange framed(Region match) {
		StyleRange style = new StyleRange(match.getOffset(), match.getLength(), null, null);
		style.borderStyle = SWT.BORDER_SOLID;
		style.borderColor = PaneColours.edited();
		return style;
	}

	int caret() {
		return viewer.widgetOffset2ModelOffset(widget().getCaretOffset());
	}

	/** What made the text at the caret; behind the end of a line, what made its end. */
	Optional<Origin> originAtCaret() {
		return shown == null || edited ? Optional.empty() : shown.content().originAt(Math.min(caret(), Math.max(0, document.getLength() - 1)));
	}

	/** Why the character at a place is there; nothing while the text is not the generated one. */
	Optional<Reason> why(int offset) {
		TraceIndex index = trace;
		NativeFile file = shown;
		return index == null || file == null || edited ? Optional.empty() : index.why(file, offset);
	}

	/** Puts the caret at the beginning of a line and shows it. */
	void goTo(int line) {
		try {
			int offset = document.getLineOffset(line);
			viewer.setSelectedRange(offset, 0);
			viewer.revealRange(offset, document.getLineLength(line));
		} catch (BadLocationException e) {
			// The file has become shorter meanwhile.
		}
	}

	int lineOfCaret() {
		return widget().getLineAtOffset(widget().getCaretOffset());
	}

	/** Scrolls to the first highlighted line when none can be seen; a direct one if there is any. */
	void revealHighlighted() {
		int top = viewer.getTopIndex();
		int bottom = viewer.getBottomIndex();
		boolean anyDirect = made.stream().anyMatch(GeneratedLines.Line::direct);
		List<GeneratedLines.Line> wanted = made.stream().filter(l -> l.direct() || !anyDirect).toList();
		if (!wanted.isEmpty() && wanted.stream().noneMatch(l -> l.number() >= top && l.number() <= bottom)) {
			viewer.setTopIndex(Math.max(0, wanted.get(0).number() - 2));
		}
	}
}
