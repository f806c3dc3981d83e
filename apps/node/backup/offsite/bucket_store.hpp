#pragma once

#include "actors/buckets/url_signer.hpp"
#include "storage/backup/offsite/stores/offsite_access.hpp"

#include <memory>

namespace jindou::app::offsite {

/// Returns the object store in an S3-compatible bucket.
std::unique_ptr<storage::offsite::object_store>
bucket_store(const actors::http::bucket_access& bucket,
             const storage::offsite::offsite_access& access,
             storage::offsite::cancel_check is_cancelled);

} // namespace jindou::app::offsite
