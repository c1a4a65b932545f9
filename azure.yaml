# azd up: deploys the services to Azure Container Apps, with stores of your own. It has not been run: see docs/administering/azure.md.
name: videoplatform
services:
  app:
    language: dotnet
    project: ./VideoPlatform.AppHost/VideoPlatform.AppHost.csproj
    host: containerapp
hooks:
  prepackage:
    shell: sh
    run: deploy/build --programs --arch amd64
