package org.clusterwright.ui.editor.forms;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

import org.clusterwright.core.edits.GuidedEdit;
import org.clusterwright.core.start.DiskService;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.ui.AreaDialog;
import org.clusterwright.ui.DesignServices;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Text;

/** Asks for a service with its own disk, and adds all of it in one step. */
public final class DiskServiceDialog extends AreaDialog {
	private static final int PAUSE_MILLIS = 300;
	private static final int CHARACTERS = 44;

	private final ElementTree services;
	private final DiskService suggested;
	private final Runnable check = this::check;
	/** In the order of the components of {@link DiskService}. */
	private final List<Text> fields = new ArrayList<>();

	private DiskServiceDialog(ElementTree services, DiskService suggested) {
		super(services.control().getShell(), FormMessages.diskService_title, 2);
		this.services = services;
		this.suggested = suggested;
	}

	/** @param services gets the new service as its selection */
	public static void open(ElementTree services) {
		services.page().ask(text -> DesignServices.language().parse(text).root().map(DiskService::suggested),
				suggested -> suggested.filter(values -> !services.control().isDisposed())
						.ifPresent(values -> new DiskServiceDialog(services, values).open()));
	}

	@Override
	protected void fill(Composite area) {
		setTitle(FormMessages.diskService_title);
		setMessage(FormMessages.diskService_message);
		Text name = field(area, "name", FormMessages.forms_name, suggested.name());
		field(area, "disk", FormMessages.diskService_disk, suggested.disk());
		field(area, "size", FormMessages.diskService_size, suggested.size());
		Text mountPoint = field(area, "mount", FormMessages.diskService_mountPoint, suggested.mountPoint());
		field(area, "type", FormMessages.diskService_fileSystem, suggested.fileSystem());
		field(area, "address", FormMessages.diskService_address, suggested.address())
				.setMessage(FormMessages.diskService_noAddress);
		field(area, "server", FormMessages.diskService_server, suggested.server())
				.setMessage(FormMessages.diskService_noServer);
		name.setData(suggested.mountPoint());
		// The mount point follows the name until the user changes it.
		name.addListener(SWT.Modify, e -> {
			if (mountPoint.getText().equals(name.getData())) {
				name.setData(DiskService.mountPointOf(name.getText().strip()));
				mountPoint.setText((String) name.getData());
			}
		});
		check();
	}

	private Text field(Composite area, String id, String title, String value) {
		new Label(area, SWT.NONE).setText(title);
		Text text = new Text(area, SWT.BORDER);
		text.setText(value);
		text.setData("org.clusterwright.id", "diskService." + id);
		GridDataFactory.fillDefaults().grab(true, false).hint(convertWidthInCharsToPixels(CHARACTERS), SWT.DEFAULT)
				.applyTo(text);
		text.addListener(SWT.Modify, e -> text.getDisplay().timerExec(PAUSE_MILLIS, check));
		text.addListener(SWT.FocusIn, e -> text.selectAll());
		fields.add(text);
		return text;
	}

	private DiskService values() {
		Iterator<String> typed = fields.stream().map(field -> field.getText().strip()).iterator();
		return new DiskService(typed.next(), typed.next(), typed.next(), typed.next(), typed.next(), typed.next(),
				typed.next());
	}

	private boolean isOpen() {
		return !fields.getFirst().isDisposed();
	}

	private void check() {
		if (isOpen()) {
			check(edit -> { });
		}
	}

	/** Shows what is wrong with the values; {@code then} is told unless they have changed meanwhile. */
	private void check(Consumer<GuidedEdit> then) {
		DiskService values = values();
		services.page().ask(text -> GuidedEdit.of(DesignServices.language(), text, Map.of(),
				(cluster, decisions) -> values.addTo(cluster)), edit -> {
					if (isOpen() && values.equals(values())) {
						setErrorMessage(edit.result() instanceof EditResult.Rejected rejected ? rejected.reason()
								: edit.errors().stream().findFirst()
										.map(error -> error.replaceFirst("^Line [0-9]+: ", "")).orElse(null));
						then.accept(edit);
					}
				});
	}

	@Override
	protected void okPressed() {
		boolean isWarned = getErrorMessage() != null;
		check(edit -> {
			// An error may need another page, so it stops only a user who has not seen it yet.
			if (edit.result() instanceof EditResult.Edited && (edit.errors().isEmpty() || isWarned)) {
				add(values());
				super.okPressed();
			}
		});
	}

	private void add(DiskService values) {
		DesignFormPage page = services.page();
		AtomicReference<ElementPath> made = new AtomicReference<>();
		page.edit(FormMessages.diskService_title, cluster -> made.set(ElementPath.of(values.addTo(cluster))),
				result -> {
					if (page.told(result)) {
						services.select(made.get());
						services.control().setFocus();
						page.notice(NLS.bind(FormMessages.diskService_added, values.name(), values.disk()));
					}
				});
	}
}
