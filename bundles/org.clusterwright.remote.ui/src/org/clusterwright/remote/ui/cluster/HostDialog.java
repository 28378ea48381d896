package org.clusterwright.remote.ui.cluster;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.clusterwright.remote.SshHost;
import org.clusterwright.status.live.ClusterLogin;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.status.live.LiveNode;
import org.clusterwright.status.live.LoginChoices;
import org.clusterwright.ui.AreaDialog;
import org.clusterwright.ui.PathField;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.dialogs.IMessageProvider;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.window.Window;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Combo;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Text;

/** How one host is logged in to. What is left empty comes from the user's configuration of ssh and from the design, which the fields show in grey. */
final class HostDialog extends AreaDialog {
	private static final Pattern WORD = Pattern.compile("[^\\s-]\\S*");
	private static final Pattern PORT = Pattern.compile("[1-9]\\d{0,4}");
	private static final int MOST_PORT = 65_535;
	/** Between an address and its network. */
	private static final String OF = "  ";

	private final LiveCluster cluster;
	/** Null for a new host. */
	private final LiveNode node;
	private final LoginChoices before;
	private Text name;
	private Combo address;
	private Text user;
	private Text port;
	private Text jump;
	private PathField key;
	private Button el6;
	private Button forAll;
	private String chosenName = "";
	private LoginChoices chosen = LoginChoices.NONE;
	private boolean all;

	private HostDialog(Shell shell, LiveCluster cluster, LiveNode node) {
		super(shell, node == null ? Messages.host_new : Messages.host_window, 3);
		this.cluster = cluster;
		this.node = node;
		this.before = node == null ? LoginChoices.NONE : cluster.login().choices().getOrDefault(node.name(), LoginChoices.NONE);
	}

	/** Changes how a host is reached; null for a further one. */
	static void open(Shell shell, LiveCluster cluster, LiveNode node) {
		HostDialog dialog = new HostDialog(shell, cluster, node);
		if (dialog.open() != Window.OK) {
			return;
		}
		IFile design = LiveClusters.design(cluster);
		ClusterSettings settings = ClusterSettings.of(design).with(dialog.chosenName, dialog.chosen, node != null && node.isInDesign());
		// Added hosts are left out: one of them may be the jump host itself.
		List<LiveNode> affected = cluster.nodes().stream().filter(n -> n == node || dialog.all && n.isInDesign()).toList();
		if (dialog.all) {
			// Each has its own address on the chosen network.
			settings = settings.on(dialog.network());
			LoginChoices same = dialog.chosen;
			for (LiveNode other : affected) {
				Optional<String> address = dialog.network().isPresent() ? Optional.empty() : other == node ? same.address() : settings.choices().getOrDefault(other.name(), LoginChoices.NONE).address();
				settings = settings.with(other.name(), new LoginChoices(address, same.user(), same.port(), same.jump(), same.key(), same.el6()), other.isInDesign());
			}
		}
		LiveClusters.choose(design, settings);
		affected.stream().filter(LiveNode::isWanted).forEach(LiveNode::connect);
	}

	@Override
	protected void fill(Composite area) {
		setTitle(node == null ? Messages.host_new : NLS.bind(Messages.host_title, node.name()));
		setMessage(Messages.host_message);
		if (node == null) {
			name = text(area, Messages.host_name, "host.name", Optional.empty());
		}
		new Label(area, SWT.NONE).setText(Messages.host_address);
		address = new Combo(area, SWT.BORDER);
		address.setData("org.clusterwright.id", "host.address");
		if (node != null) {
			node.addresses().forEach((network, at) -> address.add(at + OF + network));
		}
		Optional<String> network = Optional.ofNullable(node).flatMap(n -> cluster.login().network().filter(n.addresses()::containsKey));
		address.setText(before.address().or(() -> network.map(n -> node.addresses().get(n) + OF + n)).orElse(""));
		address.addModifyListener(e -> check());
		GridDataFactory.fillDefaults().grab(true, false).span(2, 1).applyTo(address);
		user = text(area, Messages.host_user, "host.user", before.user());
		port = text(area, Messages.host_port, "host.port", before.port().map(String::valueOf));
		jump = text(area, Messages.host_jump, "host.jump", before.jump());
		key = PathField.file(area, Messages.host_key, "host.key", before.key().orElse(""));
		key.text().addModifyListener(e -> check());
		el6 = tick(area, Messages.host_el6, "host.el6", before.el6());
		if (node != null) {
			forAll = tick(area, Messages.host_all, "host.all", false);
		}
		showUsual();
	}

	/** On which the chosen address is. */
	private Optional<String> network() {
		return node == null ? Optional.empty() : node.addresses().entrySet().stream().filter(e -> chosen.address().equals(Optional.of(e.getValue()))).map(Map.Entry::getKey).findFirst();
	}

	private Text text(Composite area, String label, String id, Optional<String> value) {
		new Label(area, SWT.NONE).setText(label);
		Text field = new Text(area, SWT.BORDER);
		field.setText(value.orElse(""));
		field.setData("org.clusterwright.id", id);
		field.addModifyListener(e -> check());
		GridDataFactory.fillDefaults().grab(true, false).span(2, 1).applyTo(field);
		return field;
	}

	private Button tick(Composite area, String label, String id, boolean on) {
		Button button = new Button(area, SWT.CHECK | SWT.WRAP);
		button.setText(label);
		button.setSelection(on);
		button.setData("org.clusterwright.id", id);
		button.addListener(SWT.Selection, e -> check());
		GridDataFactory.fillDefaults().span(3, 1).applyTo(button);
		return button;
	}

	/** What holds where nothing is chosen; reads files. */
	private void showUsual() {
		if (node == null) {
			return;
		}
		ClusterLogin login = cluster.login();
		ClusterLogin usual = new ClusterLogin(login.place(), login.config(), login.network(), Map.of(), login.others());
		Job.createSystem(Messages.host_window, monitor -> {
			try {
				SshHost host = node.host(usual);
				getShell().getDisplay().asyncExec(() -> {
					if (!user.isDisposed()) {
						user.setMessage(host.user());
						port.setMessage(String.valueOf(host.port()));
						jump.setMessage(String.join(", ", host.via().stream().map(SshHost::name).toList()));
						key.text().setMessage(host.keys().isEmpty() ? "" : host.keys().get(0).toString());
						address.setToolTipText(host.address());
					}
				});
			} catch (IOException e) {
				// The fields stay without their usual values; connecting says what is wrong.
			}
		}).schedule();
	}

	private static Optional<String> value(String text) {
		return Optional.of(text.strip()).filter(t -> !t.isEmpty());
	}

	private void check() {
		String written = address.getText().strip();
		int network = written.indexOf(OF);
		Optional<String> at = value(network < 0 ? written : written.substring(0, network));
		Optional<String> complaint = name != null && !WORD.matcher(name.getText().strip()).matches() ? Optional.of(Messages.host_badName)
				: !fits(at, WORD) ? Optional.of(Messages.host_badAddress)
				: !fits(value(user.getText()), WORD) ? Optional.of(Messages.host_badUser)
				: !fits(value(port.getText()), PORT) || value(port.getText()).filter(p -> Integer.parseInt(p) > MOST_PORT).isPresent() ? Optional.of(Messages.host_badPort)
				: !fits(value(jump.getText()), WORD) ? Optional.of(Messages.host_badJump) : key.complaintOfFile();
		complaint.ifPresentOrElse(c -> setMessage(c, IMessageProvider.ERROR), () -> setMessage(el6.getSelection() ? Messages.host_el6Warning : Messages.host_message,
				el6.getSelection() ? IMessageProvider.WARNING : IMessageProvider.NONE));
		getButton(IDialogConstants.OK_ID).setEnabled(complaint.isEmpty());
		if (complaint.isEmpty()) {
			chosenName = name == null ? node.name() : name.getText().strip();
			chosen = new LoginChoices(at, value(user.getText()), value(port.getText()).map(Integer::valueOf), value(jump.getText()), value(key.text().getText()), el6.getSelection());
			all = forAll != null && forAll.getSelection();
		}
	}

	private static boolean fits(Optional<String> value, Pattern pattern) {
		return value.isEmpty() || pattern.matcher(value.get()).matches();
	}

	@Override
	protected void createButtonsForButtonBar(Composite parent) {
		super.createButtonsForButtonBar(parent);
		if (node == null) {
			getButton(IDialogConstants.OK_ID).setEnabled(false);
		} else {
			check();
		}
	}
}
