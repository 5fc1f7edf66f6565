//! The public items of `consistory-protocol-build`.

paths!(consistory_protocol_build: built_in bundle);
paths!(consistory_protocol_build::built_in: bundle_family bundle_shared_tables);
