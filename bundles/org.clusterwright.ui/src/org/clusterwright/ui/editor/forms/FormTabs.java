package org.clusterwright.ui.editor.forms;

import java.util.List;
import java.util.Optional;

import org.clusterwright.core.editing.properties.PlacedFindings;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.ui.Icons;
import org.eclipse.jface.resource.ImageDescriptor;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.swt.custom.CTabItem;
import org.eclipse.swt.graphics.ImageData;
import org.eclipse.swt.graphics.PaletteData;

/** Shows at the tabs of the pages the worst of their findings. */
public final class FormTabs {
	private static final ImageDescriptor NO_MARK = ImageDescriptor.createFromImageDataProvider(FormTabs::blank);

	private FormTabs() {
	}

	public static void show(CTabItem tab, List<Finding> findings) {
		Optional<Severity> worst = PlacedFindings.worst(findings);
		// A tab without a problem has a blank mark, so that no tab moves when a problem comes.
		var image = JFaceResources.getResources().get(worst.filter(s -> s != Severity.INFO).map(Icons::overlay).orElse(NO_MARK));
		if (tab.getImage() != image) {
			tab.setImage(image);
		}
	}

	private static ImageData blank(int zoom) {
		ImageData mark = Icons.overlay(Severity.ERROR).getImageData(100);
		ImageData blank = new ImageData(mark.width * zoom / 100, mark.height * zoom / 100, 24, new PaletteData(0xFF0000, 0xFF00, 0xFF));
		blank.alphaData = new byte[blank.width * blank.height];
		return blank;
	}
}
