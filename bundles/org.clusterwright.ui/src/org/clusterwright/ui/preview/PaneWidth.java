package org.clusterwright.ui.preview;

/** The place beside a design, which can give the generated files the whole editor. */
public interface PaneWidth {
	boolean isWide();

	/** Gives the files the whole width of the editor, or shows its pages again. */
	void setWide(boolean wide);

	/** Files that are not needed beside the form in front leave it their room. */
	default void setNeeded(boolean needed) {
		// A place that has no forms always shows them.
	}
}
