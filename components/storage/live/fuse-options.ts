/**
 * The options of ceph-fuse that Croft turns off, so that a host reads what was written last.
 * test/lab/support/cephfs/matrix.ts has what they guarantee, and docs/developers/benchmarks.md what
 * they cost. `fuse_disable_pagecache` is no alternative: shared `mmap` then fails, and SQLite's WAL
 * mode with it.
 */

/**
 * A write with O_DIRECT, as by MariaDB, bypasses the object cache and leaves the old bytes in it.
 * Other readers on that machine, such as a backup, then get these.
 */
export const objectCache = "client_oc";

/**
 * With this option, the kernel keeps a file's pages until ceph-fuse invalidates them. After another
 * host's write, it does so only for files in its object cache, and therefore never without that
 * cache. With the option off, the kernel drops the pages whenever the file is opened. ceph-fuse
 * reads the option at every open, so it also takes effect in a running mount.
 * @see `fuse_ll_open` in Ceph's src/client/fuse_ll.cc; `get_caps_used` and `handle_cap_grant` in
 * Client.cc
 */
export const invalidateCallback = "fuse_use_invalidate_cb";

const disabled = [objectCache, invalidateCallback];

export const disablingArgument = (option: string): string => `--${option}=false`;

/** For managed hosts, where the command line then shows what a running mount was started with. */
export const fuseArguments = disabled.map(disablingArgument).join(" ");

/** For a laptop's ceph.conf. */
export const fuseSection = `[client]\n${disabled.map((option) => `${option} = false\n`).join("")}`;
