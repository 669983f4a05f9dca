# Installs Zabra on Debian or Ubuntu, replaces ZooKeeper's package, or updates Zabra. It stops one server at a time, the
# leader last, and ends at the first failure. It never changes an existing zoo.cfg. docs/install.md has an inventory.
#
#   ansible-playbook -i inventory.yml zabra.yml -e zabra_package=$PWD/zabra_0.10.0_amd64.deb
- name: Look at all servers
  hosts: zabra
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars:
    client_port: "{{ zabra_client_port | default(2181) }}"
  tasks:
    - name: Refuse a dry run
      when: ansible_check_mode
      ansible.builtin.fail:
        msg: This playbook does not support --check, because its steps need the new package on the servers.

    - name: Ask for the state
      ansible.builtin.shell: |
        if [[ ! -e /etc/zookeeper/conf/zoo.cfg ]]; then state=new
        elif ! grep -Eq '^\s*(server\.|dynamicConfigFile)' /etc/zookeeper/conf/zoo.cfg; then
          echo "/etc/zookeeper/conf/zoo.cfg names no ensemble" >&2; exit 1
        elif ! systemctl --quiet is-active zabra zookeeper zookeeper-server; then state=stopped
        else state=following; fi
        if exec 3<>/dev/tcp/127.0.0.1/{{ client_port }}; then
          [[ $state == following ]] || { echo "A server that no package has started uses port {{ client_port }}" >&2; exit 1; }
          case $(echo srvr >&3 && timeout 10 grep '^Mode: ' <&3) in
            *leader) state=leading ;;
            *observer) state=observing ;;
          esac
        fi
        echo $state
      args: {executable: /bin/bash}
      register: state
      changed_when: false

    - name: Group the servers by their state
      ansible.builtin.group_by: {key: "zabra_{{ state.stdout }}"}
      changed_when: false

    - name: Configure a new server
      when: state.stdout == 'new'
      block:
        # Debian and Ubuntu often give the machine's own name the address 127.0.1.1.
        - name: Make sure that the server would not listen on a loopback address
          when:
            - groups.zabra | length > 1
            - not (zabra_config | default({})).quorumListenOnAllIPs | default(false) | bool
          ansible.builtin.shell: |
            name={{ zabra_address | default(inventory_hostname) | quote }}
            address=$({ getent ahostsv4 "$name" || getent ahosts "$name"; } | sed 's/ .*//; q')
            case $address in 127.* | ::1)
              echo "On this machine $name is $address, where the other servers cannot reach it." \
                "Correct /etc/hosts, or set zabra_address, or set quorumListenOnAllIPs to true in zabra_config." >&2
              exit 1
            esac
          changed_when: false
        - name: Make the group
          ansible.builtin.group: {name: zookeeper, system: true}
        - name: Make the user
          ansible.builtin.user:
            {name: zookeeper, group: zookeeper, system: true, home: /var/lib/zookeeper, create_home: false, shell: /usr/sbin/nologin}
        - name: Make the data directory
          ansible.builtin.file: {path: /var/lib/zookeeper, state: directory, owner: zookeeper, group: zookeeper, mode: "0750"}
        - name: Make the directory of zoo.cfg
          ansible.builtin.file: {path: /etc/zookeeper/conf, state: directory, mode: "0755"}
        - name: Write myid
          ansible.builtin.copy: {dest: /var/lib/zookeeper/myid, content: "{{ zabra_id }}\n", force: false, mode: "0644"}
        - name: Write zoo.cfg
          ansible.builtin.template: {src: zoo.cfg.j2, dest: /etc/zookeeper/conf/zoo.cfg, mode: "0644"}

# They serve nobody, and may need each other for a quorum.
- name: Start the servers that do not run, all at once
  hosts: zabra_new:zabra_stopped
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars: &vars
    work: /var/cache/zabra-install
    as_server: runuser -u zookeeper -- env -C / ZOOCFGDIR=/etc/zookeeper/conf
    check: "check /etc/zookeeper/conf/zoo.cfg --wait={{ zabra_wait | default('10m') }} {{ zabra_check_options | default('') }}"
  tasks: &tasks
    - name: Make a directory for the package
      ansible.builtin.file: {path: "{{ work }}", state: directory, mode: "0755"}

    - name: Copy the package
      ansible.builtin.copy: {src: "{{ zabra_package }}", dest: "{{ work }}/zabra.deb", mode: "0644"}

    - name: Check with the new version that all servers are healthy, and that it can start here
      when: state.stdout != 'new'
      ansible.builtin.shell: |
        set -e
        trap 'rm -rf {{ work }}/files' EXIT
        dpkg-deb --extract {{ work }}/zabra.deb {{ work }}/files
        {{ as_server }} {{ work }}/files/usr/lib/zabra/bin/zabra {{ check }} {{ '--offline' if state.stdout == 'stopped' else '' }}
      changed_when: false

    - name: Install the package, which restarts a running server
      # Automatic updates may hold the lock of dpkg.
      ansible.builtin.command: apt-get -o DPkg::Lock::Timeout=600 install --yes --allow-downgrades {{ work }}/zabra.deb
      environment: {DEBIAN_FRONTEND: noninteractive, LC_ALL: C}
      register: apt
      changed_when: "'Setting up zabra' in apt.stdout"

    - name: Start the server
      ansible.builtin.systemd:
        name: zabra
        enabled: true
        state: "{{ 'restarted' if zabra_restart | default(false) | bool and not apt.changed else 'started' }}"

    - name: Wait until all servers serve
      ansible.builtin.shell: "{{ as_server }} zabra {{ check }} && systemctl is-active zabra"
      changed_when: false

# With observerMasterPort, ZooKeeper's observers join only followers that run ZooKeeper.
- name: Take the observers, one at a time
  hosts: zabra_observing
  become: true
  gather_facts: false
  serial: 1
  any_errors_fatal: true
  vars: *vars
  tasks: *tasks

- name: Take the followers, one at a time
  hosts: zabra_following
  become: true
  gather_facts: false
  serial: 1
  any_errors_fatal: true
  vars: *vars
  tasks: *tasks

- name: Take the leader
  hosts: zabra_leading
  become: true
  gather_facts: false
  serial: 1
  any_errors_fatal: true
  vars: *vars
  tasks: *tasks

- name: Set up the continuous backup
  hosts: zabra
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Take the servers that have a store
      when: zabra_backup_store is defined
      # The files have secrets.
      diff: false
      block:
        - name: Copy the key
          when: zabra_backup_key is defined
          ansible.builtin.copy:
            {src: "{{ zabra_backup_key }}", dest: /etc/zookeeper/backup.key, owner: root, group: zookeeper, mode: "0640"}
          register: key
        - name: Try the store, and write the settings
          ansible.builtin.template:
            src: backup.env.j2
            dest: /etc/zookeeper/backup.env
            owner: root
            group: zookeeper
            mode: "0640"
            # The service's user cannot read the new file yet, and the old file has other lines. So no lines are compared.
            validate: >-
              systemd-run --quiet --pipe --collect --uid=zookeeper --property=EnvironmentFile=%s
              /usr/lib/zabra/bin/launcher/backup-service /dev/null --dry-run
          register: settings
        - name: Start the backup
          ansible.builtin.systemd:
            name: zabra-backup
            enabled: true
            state: "{{ 'restarted' if key.changed or settings.changed else 'started' }}"
