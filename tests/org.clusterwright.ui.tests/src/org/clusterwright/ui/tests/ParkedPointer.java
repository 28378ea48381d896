package org.clusterwright.ui.tests;

import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.widgets.Display;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Moves the pointer into a corner before each test. Resting over a form, it brings up tooltips at unforeseeable times,
 * and a key that {@link Display#post} sends is lost while one is up.
 */
public final class ParkedPointer implements BeforeEachCallback {
	@Override
	public void beforeEach(ExtensionContext context) {
		Rectangle screen = Display.getCurrent().getBounds();
		Display.getCurrent().setCursorLocation(screen.width - 1, screen.height - 1);
	}
}
