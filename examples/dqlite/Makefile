# Builds dqlite with debug information, and its example server dqlite-demo. See docs/dqlite-story.md.
# `make packages` installs what that needs on Debian.

PACKAGES = gcc gdb patch golang-go libuv1-dev libsqlite3-dev liblz4-dev golang-github-google-renameio-dev golang-github-mattn-go-sqlite3-dev \
	golang-github-pkg-errors-dev golang-github-rican7-retry-dev golang-github-spf13-cobra-dev golang-golang-x-sync-dev \
	golang-golang-x-sys-dev golang-gopkg-yaml.v2-dev
BINDINGS = build/go/src/github.com/canonical/go-dqlite
CFLAGS = -g -O0 -w
DEFINES = -D_GNU_SOURCE -DHAVE_LINUX_AIO_ABI_H -DLZ4_AVAILABLE -DLZ4_ENABLED -DRAFT_API=
OBJECTS = $(patsubst source/%.c,build/%.o,$(wildcard source/src/*.c source/src/*/*.c))

# The list of objects is only known once the source is there.
all: source $(BINDINGS)
	@$(MAKE) --no-print-directory build/dqlite-demo

packages:
	apt-get install --no-install-recommends $(PACKAGES)

# The releases come from Debian sid, through the mirror of this machine. apt gets its own lists, so it needs no root and changes nothing else.
MIRROR = $(shell apt-get indextargets --format '$$(REPO_URI)' 'Label: Debian' | head -n 1)
APT = apt-get -qq -o Dir::Etc::SourceList=$(CURDIR)/build/apt/sources.list -o Dir::Etc::SourceParts=/dev/null \
	-o Dir::State::Lists=$(CURDIR)/build/apt/lists -o Dir::State::Status=/dev/null -o Dir::Cache=$(CURDIR)/build/apt
build/apt/downloaded:
	@mkdir -p build/apt/lists/partial
	@echo 'deb-src [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $(MIRROR) sid main' > build/apt/sources.list
	@-cd build/apt && $(APT) update && $(APT) source --download-only dqlite golang-github-canonical-go-dqlite && touch downloaded

# $(call unpack,SOURCE PACKAGE,VERSION,REPOSITORY)
define unpack
	@test -f build/apt/$1_$2.orig.tar.gz || { echo 'Debian does not offer $3 $2 here. Run this, and then make again:' \
		'git clone --branch v$2 https://github.com/canonical/$3 $@'; exit 1; }
	mkdir -p $@ && tar -xzf build/apt/$1_$2.orig.tar.gz --strip-components 1 -C $@
endef
source: | build/apt/downloaded
	$(call unpack,dqlite,1.18.7,dqlite)
$(BINDINGS): | build/apt/downloaded
	$(call unpack,golang-github-canonical-go-dqlite,3.0.4,go-dqlite)

build/%.o: source/%.c
	@mkdir -p $(@D)
	@$(CC) $(CFLAGS) $(DEFINES) -c $< -o $@

# This file calls a function that exists only if it is inlined.
build/src/fsm.o: CFLAGS += -O1

build/libdqlite.a: $(OBJECTS)
	@$(AR) rcs $@ $^

# Go does not notice that a C library has changed, so the old program has to go first.
build/dqlite-demo: build/libdqlite.a
	@rm -f $@
	GO111MODULE=off GOPATH=$(CURDIR)/build/go:/usr/share/gocode CGO_CFLAGS='-g -I$(CURDIR)/source/include' \
		CGO_LDFLAGS='-L$(CURDIR)/build -ldqlite -luv -lsqlite3 -llz4' go build -tags libsqlite3 -o $@ ./$(BINDINGS)/cmd/dqlite-demo

.PHONY: all packages
