#include "messages/files/file_status.hpp"

#include <filesystem>

namespace jindou {

file_store file_store_of(const option_sections::files& x) {
  if (!x.bucket_url.empty())
    return file_store::bucket;
  return x.dir.empty() ? file_store::none : file_store::disk;
}

std::string files_folder_of(const option_values& x) {
  if (x.files.dir.empty())
    return {};
  return std::filesystem::path{x.node.data_dir} / x.files.dir;
}

std::chrono::nanoseconds delete_delay_of(const option_sections::files& x) {
  if (x.delete_delay.count() != 0)
    return x.delete_delay;
  // No backup has the files of a bucket, so a restored store needs them there.
  if (file_store_of(x) == file_store::bucket)
    return std::chrono::days{30};
  return std::chrono::hours{1};
}

} // namespace jindou
