package org.clusterwright.core.diagram;

import java.awt.Graphics2D;
import java.awt.GraphicsEnvironment;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import javax.imageio.ImageIO;

import com.github.weisj.jsvg.SVGDocument;
import com.github.weisj.jsvg.parser.DocumentLimits;
import com.github.weisj.jsvg.parser.LoaderContext;
import com.github.weisj.jsvg.parser.SVGLoader;
import com.github.weisj.jsvg.renderer.NullPlatformSupport;
import com.github.weisj.jsvg.view.FloatSize;
import com.github.weisj.jsvg.view.ViewBox;

/** A scene as PNG: its SVG, painted without a display. */
public final class PngPicture {
	/** Sides and pixels beyond which a diagram is refused rather than memory used up. */
	private static final int LONGEST = 20_000;
	private static final long MOST_PIXELS = 150_000_000;

	private PngPicture() {
	}

	/**
	 * @param scale pixels for each unit of the scene
	 * @throws IOException when the diagram would be too large, or this machine has no fonts
	 */
	public static byte[] of(Scene scene, Palette palette, double scale) throws IOException {
		requireFonts();
		byte[] svg = SvgPicture.of(scene, palette).getBytes(StandardCharsets.UTF_8);
		// The library's limit on shapes is meant for files from strangers. Ours is the size of the image.
		LoaderContext context = LoaderContext.builder().documentLimits(new DocumentLimits(
				DocumentLimits.DEFAULT_MAX_NESTING_DEPTH, DocumentLimits.DEFAULT_MAX_USE_NESTING_DEPTH,
				Integer.MAX_VALUE)).build();
		SVGDocument document = Objects.requireNonNull(new SVGLoader().load(new ByteArrayInputStream(svg), null, context), "our own SVG");
		FloatSize size = document.size();
		long width = Math.round(size.width * scale);
		long height = Math.round(size.height * scale);
		if (width > LONGEST || height > LONGEST || width * height > MOST_PIXELS) {
			throw new IOException("the diagram would have " + width + " x " + height + " pixels; SVG has no such limit");
		}
		BufferedImage image = new BufferedImage((int) width, (int) height, BufferedImage.TYPE_INT_RGB);
		Graphics2D graphics = image.createGraphics();
		graphics.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
		graphics.setRenderingHint(RenderingHints.KEY_TEXT_ANTIALIASING, RenderingHints.VALUE_TEXT_ANTIALIAS_ON);
		graphics.setRenderingHint(RenderingHints.KEY_STROKE_CONTROL, RenderingHints.VALUE_STROKE_PURE);
		document.renderWithPlatform(NullPlatformSupport.INSTANCE, graphics, new ViewBox(0, 0, width, height));
		graphics.dispose();
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		ImageIO.write(image, "png", out);
		return out.toByteArray();
	}

	/** Java has no exception of its own for missing fonts or font libraries. */
	private static void requireFonts() throws IOException {
		try {
			GraphicsEnvironment.getLocalGraphicsEnvironment().getAvailableFontFamilyNames();
		} catch (LinkageError | InternalError | RuntimeException e) {
			throw new IOException("a PNG needs fontconfig and a font on this machine; install them, or write SVG", e);
		}
	}
}
