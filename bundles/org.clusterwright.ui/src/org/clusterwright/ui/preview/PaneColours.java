package org.clusterwright.ui.preview;

import org.clusterwright.ui.Colours;
import org.eclipse.swt.graphics.Color;
import org.eclipse.swt.graphics.RGB;

/** The colours of lines: what the selection makes, what it has a share in, what the last edit changed. Defined in plugin.xml like those of words. */
public final class PaneColours {
	private static final String PREFIX = "org.clusterwright.ui.colour.";

	private PaneColours() {
	}

	public static Color made() {
		return Colours.registry().get(PREFIX + "made");
	}

	/** The hue of {@link #made}, strong enough for a thin bar on a light or a dark background. */
	static Color selectionBar() {
		return new Color(new RGB(made().getRGB().getHSB()[0], 1f, 0.85f));
	}

	static Color shared() {
		return Colours.registry().get(PREFIX + "shared");
	}

	static Color edited() {
		return Colours.registry().get(PREFIX + "edited");
	}

	/** Of a line that an edit adds to the design. */
	public static Color added() {
		return Colours.registry().get(PREFIX + "diffAdded");
	}

	/** Of a line that an edit takes out of the design. */
	public static Color removed() {
		return Colours.registry().get(PREFIX + "diffRemoved");
	}

	/** Of a difference between nodes that should not be there. */
	static Color unexpected() {
		return Colours.registry().get(PREFIX + "unexpected");
	}
}
