package org.clusterwright.ui.design;

import java.util.List;

import org.clusterwright.model.text.DataLines;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.wiring.BundleWiring;

/** The files of the folder {@code examples}, which the build copies into this bundle. An ID has no extension. */
public final class ExampleFiles {
	public static final String TUTORIAL = "an-clusterA";

	private static final String FOLDER = "examples/";
	private static final String EXTENSION = "." + DesignFiles.EXTENSION;

	private ExampleFiles() {
	}

	/** In no particular order. */
	public static List<String> ids() {
		return FrameworkUtil.getBundle(ExampleFiles.class).adapt(BundleWiring.class)
				.listResources(FOLDER, "*" + EXTENSION, BundleWiring.LISTRESOURCES_LOCAL).stream()
				.map(path -> path.substring(FOLDER.length(), path.length() - EXTENSION.length())).toList();
	}

	public static String text(String id) {
		return DataLines.text(ExampleFiles.class, "/" + FOLDER + id + EXTENSION);
	}
}
