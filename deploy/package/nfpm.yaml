# The packages for Debian and Red Hat's systems, made by scripts/release in a directory with
# everything that belongs to a release for Linux. They contain no file in /var/lib/abad,
# so whoever removes or purges them keeps the log.
name: abad
version: ${VERSION}
arch: ${ARCH}
section: net
maintainer: The maintainers of abad <abad@example.com>
license: Apache-2.0
description: |
  One log that several machines agree on, even if some of them lie
  A node of a Byzantine agreement cluster, and the tools to run and to use it.
  The service is not started: put the home of a node in /var/lib/abad first.
contents:
  - {src: abad, dst: /usr/bin/abad}
  - {src: packaged.service, dst: /usr/lib/systemd/system/abad.service}
  - {src: sysusers.conf, dst: /usr/lib/sysusers.d/abad.conf}
  - {src: completion/abad.bash, dst: /usr/share/bash-completion/completions/abad}
  - {src: completion/abad.fish, dst: /usr/share/fish/vendor_completions.d/abad.fish}
  - {src: completion/_abad, dst: /usr/share/zsh/vendor-completions/_abad, packager: deb}
  - {src: completion/_abad, dst: /usr/share/zsh/site-functions/_abad, packager: rpm}
  - {src: copyright, dst: /usr/share/doc/abad/copyright}
  - {src: README.md, dst: /usr/share/doc/abad/README.md}
  - {src: CHANGELOG.md, dst: /usr/share/doc/abad/CHANGELOG.md}
  - {src: docs, dst: /usr/share/doc/abad/docs, type: tree}
  - {src: licenses, dst: /usr/share/doc/abad/licenses, type: tree}
scripts:
  postinstall: installed
  preremove: remove
overrides:
  deb:
    depends: [systemd | systemd-standalone-sysusers | systemd-sysusers]
  rpm:
    depends: [/usr/bin/systemd-sysusers]
