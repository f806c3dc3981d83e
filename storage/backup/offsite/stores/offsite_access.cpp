#include "storage/backup/offsite/stores/offsite_access.hpp"

#include <utility>

namespace jindou::storage::offsite {

std::unique_ptr<object_store>
offsite_access::open_store(cancel_check is_cancelled) const {
  return folder.empty() ? open_bucket(*this, std::move(is_cancelled))
                        : folder_store(*this);
}

offsite_access offsite_access::for_node(std::string its_data_dir) const {
  auto res = *this;
  res.patience = std::chrono::seconds{4};
  res.data_dir = std::move(its_data_dir);
  return res;
}

bool is_url(std::string_view address) {
  return address.find("://") != std::string_view::npos;
}

} // namespace jindou::storage::offsite
