package org.clusterwright.ui.design;

import java.util.Optional;
import java.util.function.Supplier;

import org.eclipse.core.runtime.ListenerList;
import org.eclipse.jface.text.BadLocationException;
import org.eclipse.jface.text.IDocument;
import org.eclipse.jface.text.IDocumentExtension4;
import org.eclipse.jface.text.IRegion;
import org.eclipse.jface.text.Position;
import org.eclipse.jface.text.Region;
import org.eclipse.jface.text.source.projection.ProjectionViewer;
import org.eclipse.swt.graphics.Point;

/** The part of the design that the user is at: the source page's selection, or what another page says. Whoever shows what the design makes follows it. */
public final class SelectedRegion {
	private final ListenerList<Runnable> listeners = new ListenerList<>();
	private final ProjectionViewer viewer;
	private final Supplier<IDocument> text;
	/** Null while the source page's selection counts. It moves with the text when something is changed before it. */
	private Position given;
	private IDocument document;
	private boolean isOnForm;
	/** What the form in front is about; null if that is not written in the design. */
	private IRegion element;
	private long elementStamp;
	private boolean isLeftOver;

	/** @param text the document of the viewer, which is another one after "Save as" */
	public SelectedRegion(ProjectionViewer viewer, Supplier<IDocument> text) {
		this.viewer = viewer;
		this.text = text;
		viewer.getTextWidget().addCaretListener(e -> {
			forget();
			changed(null);
		});
	}

	/** For pages that are not the text: the region of the element that is selected there. */
	public void set(IRegion region) {
		Position next = new Position(region.getOffset(), region.getLength());
		forget();
		isLeftOver = false;
		document = text.get();
		try {
			document.addPosition(next);
		} catch (BadLocationException e) {
			// The region is of a longer text; the next state of the page brings another.
		}
		changed(next);
	}

	/**
	 * For forms: the whole element that is shown, of which the selected field is a part. Another element is selected
	 * whole, until a field is.
	 */
	public void setElement(Optional<IRegion> region) {
		IRegion before = element;
		isOnForm = true;
		element = region.orElse(null);
		elementStamp = stamp();
		isLeftOver = element == null;
		if (element != null && !element.equals(before)) {
			set(element);
		} else {
			changed(given);
		}
	}

	/** Empty unless a form is in front, and is about something that the design says. */
	public Optional<IRegion> element() {
		return Optional.ofNullable(element);
	}

	/** Whether the form in front is about nothing in the design, so that the region is still an earlier selection's. */
	public boolean isLeftOver() {
		return isOnForm && isLeftOver;
	}

	public boolean isOnForm() {
		return isOnForm;
	}

	/** Whether the text has changed since the form in front said what it is about. It will say so again. */
	public boolean isBehindText() {
		return isOnForm && elementStamp != stamp();
	}

	private long stamp() {
		return text.get() instanceof IDocumentExtension4 stamped ? stamped.getModificationStamp() : 0;
	}

	/** Another page is in front. */
	public void leaveForm() {
		isOnForm = false;
		element = null;
	}

	/** The text is in front again; its caret goes to what was selected on the other page. */
	public void useText() {
		if (given != null) {
			Position target = given;
			forget();
			if (!target.isDeleted() && target.length > 0 && target.offset < text.get().getLength() && !target.includes(viewer.getSelectedRange().x)) {
				viewer.exposeModelRange(new Region(target.offset, 0));
				viewer.setSelectedRange(target.offset, 0);
				viewer.revealRange(target.offset, 0);
			}
			changed(null);
		}
	}

	/** Whether another page than the text said what is selected. */
	public boolean isGiven() {
		return given != null;
	}

	private void forget() {
		if (given != null) {
			document.removePosition(given);
		}
	}

	private void changed(Position next) {
		given = next;
		listeners.forEach(Runnable::run);
	}

	public IRegion get() {
		if (given != null) {
			return new Region(given.getOffset(), given.isDeleted() ? 0 : given.getLength());
		}
		Point selection = viewer.getSelectedRange();
		return new Region(selection.x, selection.y);
	}

	/** Where the caret of the text is, or where that begins which another page has selected. */
	public int caret() {
		return given != null ? given.getOffset() : viewer.widgetOffset2ModelOffset(viewer.getTextWidget().getCaretOffset());
	}

	/** Whether the user is typing or moving in the text right now. */
	public boolean isInText() {
		return given == null && viewer.getTextWidget().isFocusControl();
	}

	public void addListener(Runnable listener) {
		listeners.add(listener);
	}

	public void removeListener(Runnable listener) {
		listeners.remove(listener);
	}
}
