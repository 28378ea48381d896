package org.clusterwright.ui.history;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.offline.Baseline;
import org.clusterwright.dsl.ide.TextLimits;
import org.clusterwright.model.text.TextBytes;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.OpenDesign;
import org.eclipse.core.commands.AbstractHandler;
import org.eclipse.core.commands.ExecutionEvent;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.resources.IFileState;
import org.eclipse.core.runtime.CoreException;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.FileDialog;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.handlers.HandlerUtil;

/** Compares the design with its earlier saves, which the platform's local history keeps, or with another design. */
public final class CompareDesignHandler extends AbstractHandler {
	private static final String WITH_SAVES = "org.clusterwright.ui.compareSaves";
	private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss")
			.withZone(ZoneId.systemDefault());

	@Override
	public Object execute(ExecutionEvent event) {
		IWorkbenchPage page = HandlerUtil.getActiveWorkbenchWindow(event).getActivePage();
		ActiveDesign.in(page).flatMap(OpenDesign::edited).ifPresent(design -> design.file().ifPresent(file -> {
			design.commitTyping();
			String text = design.document().get();
			if (event.getCommand().getId().equals(WITH_SAVES)) {
				VersionsInput.open(page, file, text, () -> saves(file, text));
				return;
			}
			FileDialog dialog = new FileDialog(page.getWorkbenchWindow().getShell(), SWT.OPEN);
			dialog.setFilterExtensions(new String[] {"*.cluster", "*"});
			dialog.setFilterPath(file.getLocation().removeLastSegments(1).toOSString());
			Optional.ofNullable(dialog.open()).map(Path::of).ifPresent(other -> VersionsInput.open(page, file, text,
					() -> List.of(new Baseline(other.getFileName().toString(),
							read(Files.newInputStream(other))))));
		}));
		return null;
	}

	/** The newest first, without those that the editor shows. If there is no other, the file itself. */
	private static List<Baseline> saves(IFile file, String shown) throws CoreException, IOException {
		List<Baseline> saves = new ArrayList<>(
				List.of(save(file.getLocalTimeStamp(), read(file.getContents(true)))));
		for (IFileState state : file.getHistory(null)) {
			saves.add(save(state.getModificationTime(), read(state.getContents())));
		}
		List<Baseline> others = new ArrayList<>();
		for (int i = 0; i < saves.size(); i++) {
			Baseline save = saves.get(i);
			if (!save.text().equals(shown)) {
				String change = i + 1 < saves.size() ? ChangeLabel.of(saves.get(i + 1).text(), save.text())
						: HistoryMessages.oldest;
				others.add(new Baseline(save.name() + ": " + change, save.text()));
			}
		}
		return others.isEmpty() ? saves.subList(0, 1) : others;
	}

	private static Baseline save(long millis, String text) {
		return new Baseline(NLS.bind(HistoryMessages.saved, TIME.format(Instant.ofEpochMilli(millis))), text);
	}

	private static String read(InputStream content) throws IOException {
		try (content) {
			byte[] bytes = content.readNBytes(TextLimits.MAX_BYTES + 1);
			if (bytes.length > TextLimits.MAX_BYTES) {
				throw new IOException(HistoryMessages.tooLarge);
			}
			return TextBytes.of(bytes).utf8();
		} catch (TextBytes.NotText e) {
			throw new IOException(NLS.bind(HistoryMessages.encoding, "UTF-8"), e);
		}
	}
}
