//! The public paths of `consistory-site` in the first release.

paths!(consistory_site: gzip page_in_one_file repository server);
paths!(consistory_site::repository: dist empty files read_text root write);
paths!(consistory_site::server: Server Site);

use consistory_site as api;

fn server() {
    methods!(api::server::Site: under with_header with_wasm_as start start_at);
    let _ = api::server::Site::new as fn(String) -> _;
    methods!(api::server::Server: address address_at port log wait);
}
