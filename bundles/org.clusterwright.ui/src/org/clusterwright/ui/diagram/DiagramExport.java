package org.clusterwright.ui.diagram;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.clusterwright.core.diagram.PagePlacement;
import org.clusterwright.core.diagram.Palette;
import org.clusterwright.core.diagram.PngPicture;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.SvgPicture;
import org.clusterwright.core.diagram.TextFigure;
import org.clusterwright.core.files.FileReplacement;
import org.clusterwright.ui.Controls;
import org.clusterwright.ui.Messages;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.resources.IResource;
import org.eclipse.core.resources.ResourcesPlugin;
import org.eclipse.core.runtime.CoreException;
import org.eclipse.core.runtime.Status;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.jface.resource.LocalResourceManager;
import org.eclipse.jface.window.Window;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.dnd.Clipboard;
import org.eclipse.swt.dnd.ImageTransfer;
import org.eclipse.swt.dnd.TextTransfer;
import org.eclipse.swt.dnd.Transfer;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.ImageData;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.graphics.Transform;
import org.eclipse.swt.printing.PrintDialog;
import org.eclipse.swt.printing.Printer;
import org.eclipse.swt.printing.PrinterData;
import org.eclipse.swt.widgets.Menu;
import org.eclipse.swt.widgets.MenuItem;

/** Brings the shown diagram out of the workbench: into a file, onto the clipboard, onto paper. */
public final class DiagramExport {
	private static final double PIXELS = 2;
	private static final int POINTS_PER_INCH = 72;
	/** What GTK calls its printer that writes files; it is there even where no other is. */
	private static final String GTK_FILE = "GtkPrintBackendFile";

	private final DiagramPanel panel;

	DiagramExport(DiagramPanel panel) {
		this.panel = panel;
	}

	void fill(Menu menu) {
		fillCopy(menu);
		new MenuItem(menu, SWT.SEPARATOR);
		Controls.item(menu, Messages.diagram_export, this::save);
		Controls.item(menu, Messages.diagram_print, this::print);
	}

	void openCopyMenu() {
		Menu menu = new Menu(panel.getShell(), SWT.POP_UP);
		fillCopy(menu);
		menu.addListener(SWT.Hide, e -> e.display.asyncExec(menu::dispose));
		menu.setVisible(true);
	}

	private void fillCopy(Menu menu) {
		Controls.item(menu, Messages.diagram_copySvg, () -> copy("svg"));
		Controls.item(menu, Messages.diagram_copyPng, () -> copy("png"));
		Controls.item(menu, Messages.diagram_copyText, () -> copy("txt"));
	}

	private Optional<Scene> scene() {
		return panel.wholeScene(false);
	}

	void save() {
		scene().ifPresent(scene -> {
			Scene text = panel.wholeScene(true).orElseThrow();
			ExportDialog dialog = new ExportDialog(panel.getShell(), scene.title(), proposed(scene, ".svg"));
			if (dialog.open() == Window.OK) {
				write(dialog.target().format().equals("txt") ? text : scene, dialog.target());
			}
		});
	}

	private Path proposed(Scene scene, String ending) {
		return panel.folder().resolve(scene.title().replaceAll("[^A-Za-z0-9._-]+", "-") + ending);
	}

	/** In the background: a large PNG takes a while. */
	private static void write(Scene scene, ExportDialog.Target target) {
		Job job = Job.create(Messages.diagram_writing, monitor -> {
			try {
				FileReplacement.put(target.file(), bytes(scene, target.format(), target.palette()));
				IFile[] inWorkspace = ResourcesPlugin.getWorkspace().getRoot().findFilesForLocationURI(target.file().toUri());
				for (IFile file : inWorkspace) {
					file.refreshLocal(IResource.DEPTH_ZERO, monitor);
				}
				return Status.OK_STATUS;
			} catch (IOException | CoreException e) {
				return Status.error(NLS.bind(Messages.diagram_notWritten, target.file(), Optional.ofNullable(e.getMessage()).orElse(e.toString())), e);
			}
		});
		job.setUser(true);
		job.schedule();
	}

	static byte[] bytes(Scene scene, String format, Palette palette) throws IOException {
		return switch (format) {
			case "png" -> PngPicture.of(scene, palette, PIXELS);
			case "txt" -> TextFigure.of(scene).getBytes(StandardCharsets.UTF_8);
			default -> SvgPicture.of(scene, palette).getBytes(StandardCharsets.UTF_8);
		};
	}

	void copy(String format) {
		panel.wholeScene(format.equals("txt")).ifPresent(scene -> {
			Clipboard clipboard = new Clipboard(panel.getDisplay());
			try {
				byte[] bytes = bytes(scene, format, Palette.LIGHT);
				if (format.equals("png")) {
					clipboard.setContents(new Object[] { new ImageData(new java.io.ByteArrayInputStream(bytes)) }, new Transfer[] { ImageTransfer.getInstance() });
				} else {
					clipboard.setContents(new Object[] { new String(bytes, StandardCharsets.UTF_8) }, new Transfer[] { TextTransfer.getInstance() });
				}
			} catch (IOException e) {
				MessageDialog.openError(panel.getShell(), Messages.diagram_copy, e.getMessage());
			} finally {
				clipboard.dispose();
			}
		});
	}

	/** On one page, turned to what the paper is. */
	void print() {
		scene().ifPresent(scene -> {
			PrinterData[] printers = Printer.getPrinterList();
			if (printers.length == 0) {
				MessageDialog.openInformation(panel.getShell(), Messages.diagram_printTitle, Messages.diagram_noPrinter);
				return;
			}
			PrintDialog dialog = new PrintDialog(panel.getShell());
			PrinterData initial = new PrinterData();
			initial.orientation = scene.width() > scene.height() ? PrinterData.LANDSCAPE : PrinterData.PORTRAIT;
			if (Arrays.stream(printers).allMatch(p -> GTK_FILE.equals(p.driver))) {
				initial.printToFile = true;
				initial.fileName = proposed(scene, ".pdf").toString();
			}
			dialog.setPrinterData(initial);
			PrinterData chosen = dialog.open();
			if (chosen != null && !print(scene, chosen)) {
				MessageDialog.openError(panel.getShell(), Messages.diagram_printTitle, Messages.diagram_notPrinted);
			}
		});
	}

	/** Whether the printer took it; {@code data} is as the dialog of the platform gives it. */
	public static boolean print(Scene scene, PrinterData data) {
		if (data.printToFile && data.fileName != null && data.fileName.startsWith("file:")) {
			// GTK's dialog gives a URI, but its printer takes a path and else writes a file of its own choice.
			data.fileName = Path.of(URI.create(data.fileName)).toString();
		}
		Printer printer = new Printer(data);
		try {
			if (!printer.startJob(scene.title()) || !printer.startPage()) {
				return false;
			}
			GC gc = new GC(printer);
			paintPage(gc, scene, printer);
			gc.dispose();
			printer.endPage();
			printer.endJob();
			return true;
		} finally {
			printer.dispose();
		}
	}

	/** Paints a diagram on paper, or on what stands for it. */
	public static void paint(GC gc, Scene scene, Rectangle paper, int dotsPerInch) {
		PagePlacement place = PagePlacement.of(scene, paper.width, paper.height, dotsPerInch);
		LocalResourceManager resources = new LocalResourceManager(JFaceResources.getResources());
		Transform transform = new Transform(gc.getDevice());
		try {
			transform.translate((float) (paper.x + place.left()), (float) (paper.y + place.top()));
			transform.scale((float) place.scale(), (float) place.scale());
			gc.setTransform(transform);
			// Paper is never read from so far away that text may be left out.
			new ScenePainter(resources).paint(gc, scene, Palette.LIGHT, new Rectangle(0, 0, scene.width(), scene.height()), Math.max(1, place.scale()), ScenePainter.Overlay.NONE);
			gc.setTransform(null);
		} finally {
			transform.dispose();
			resources.dispose();
		}
	}

	/** On GTK, setTransform applies the printer's margins and resolution a second time, which shrinks the diagram to a stamp. This undoes one of the two. */
	private static void paintPage(GC gc, Scene scene, Printer printer) {
		Rectangle paper = printer.getClientArea();
		int dpi = printer.getDPI().x;
		if (SWT.getPlatform().equals("gtk")) {
			Rectangle trim = printer.computeTrim(0, 0, 0, 0);
			paper = new Rectangle(trim.x, trim.y, paper.width * dpi / POINTS_PER_INCH, paper.height * dpi / POINTS_PER_INCH);
			dpi = dpi * dpi / POINTS_PER_INCH;
		}
		paint(gc, scene, paper, dpi);
	}
}
