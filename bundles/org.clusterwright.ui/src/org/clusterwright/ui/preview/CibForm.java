package org.clusterwright.ui.preview;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

import org.clusterwright.core.editing.crm.CrmListing;
import org.clusterwright.core.output.diff.LineDiff.Change;
import org.clusterwright.core.output.trace.GeneratedLines;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.findings.Lines;
import org.clusterwright.model.findings.Place;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.design.NativeDrafts;
import org.eclipse.core.runtime.preferences.IEclipsePreferences;
import org.eclipse.core.runtime.preferences.InstanceScope;
import org.eclipse.jface.action.Action;

/** Whether a pane shows the CIB as XML or in crmsh's syntax, and the marks of the XML's lines in that form. */
final class CibForm extends Action {
	private static final String PREFERENCE = "generated.crm";

	private final IEclipsePreferences preferences = InstanceScope.INSTANCE.getNode("org.clusterwright.ui");
	private final Runnable showAgain;
	private NativeFile xml;
	/** Null while the file is shown as it is. */
	private CrmListing listing;

	CibForm(Runnable showAgain) {
		super(Messages.generated_crm, AS_CHECK_BOX);
		this.showAgain = showAgain;
		setToolTipText(Messages.generated_crmTip);
	}

	@Override
	public void run() {
		preferences.putBoolean(PREFERENCE, listing == null);
		showAgain.run();
	}

	/** An edit stays in the form in which it was begun. The file may be null. */
	NativeFile shown(NativeFile file, Optional<NativeDrafts.Draft> draft) {
		boolean isListed = file != null && CrmListing.canShow(file.path()) && draft
				.map(begun -> CrmListing.isListing(file.path(), begun.base()))
				.orElse(preferences.getBoolean(PREFERENCE, true));
		listing = !isListed ? null : file == xml && listing != null ? listing : new CrmListing(file);
		xml = file;
		setChecked(isListed);
		return file();
	}

	NativeFile file() {
		return listing == null ? xml : listing.file();
	}

	void setEdited(boolean isEdited) {
		setEnabled(xml != null && CrmListing.canShow(xml.path()) && !isEdited);
	}

	List<GeneratedLines.Line> lines(List<GeneratedLines.Line> ofFile) {
		if (listing == null) {
			return ofFile;
		}
		Map<Integer, Boolean> isDirect = new TreeMap<>();
		ofFile.forEach(line -> listing.linesOf(line.number(), line.number() + 1)
				.forEach(number -> isDirect.merge(number, line.direct(), Boolean::logicalOr)));
		return isDirect.keySet().stream().map(number -> new GeneratedLines.Line(number, isDirect.get(number))).toList();
	}

	List<Change> changes(List<Change> ofFile) {
		return listing == null ? ofFile : ofFile.stream()
				.flatMapToInt(change -> listing.linesOf(change.rightStart(), change.rightEnd()))
				.mapToObj(line -> new Change(line, line + 1, line, line + 1)).toList();
	}

	Place place(Place inFile) {
		if (listing == null) {
			return inFile;
		}
		int line = new Lines(xml.content().text()).place(inFile.offset(), 0).line();
		return new Lines(file().content().text()).line(listing.linesOf(line - 1, line).findFirst().orElse(0) + 1);
	}
}
