#include "actors/inspection/port/kept_file.hpp"

#include <fstream>
#include <sstream>
#include <sys/mman.h>
#include <unistd.h>
#include <utility>

namespace jindou::actors::inspection {

kept_file::kept_file(const std::string& from)
    : fd_(memfd_create("kept", MFD_CLOEXEC)) {
  std::ostringstream all;
  all << std::ifstream{from}.rdbuf();
  auto text = all.str();
  std::size_t done = 0;
  while (done < text.size()) {
    auto n = write(fd_, text.data() + done, text.size() - done);
    if (n <= 0)
      return;
    done += static_cast<std::size_t>(n);
  }
}

kept_file::kept_file(kept_file&& x) noexcept : fd_(std::exchange(x.fd_, -1)) {
  // nop
}

kept_file& kept_file::operator=(kept_file&& x) noexcept {
  std::swap(fd_, x.fd_);
  return *this;
}

kept_file::~kept_file() {
  if (fd_ >= 0)
    close(fd_);
}

std::string kept_file::path() const {
  return "/proc/self/fd/" + std::to_string(fd_);
}

} // namespace jindou::actors::inspection
